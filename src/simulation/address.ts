/**
 * As long as 127.0.0.1:26257 for all nodes up to 99,999, since the protocol's size formulas assume that length (A.4).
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
