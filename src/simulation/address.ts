/**
 * A node's address, such as `node00007:26257`. Addresses travel in messages, so the id is padded: up to node 99,999,
 * each has 15 characters like `127.0.0.1:26257`, and a message's size does not depend on who is named in it.
 */
export function addressOf(id: number): string {
  let address = addresses.get(id);
  if (address === undefined) {
    address = `node${String(id).padStart(5, "0")}:26257`;
    addresses.set(id, address);
  }
  return address;
}

/** One string for each, so that it is stored and hashed once. */
const addresses = new Map<number, string>();
