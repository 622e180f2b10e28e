import { describe, expect, test } from "vitest";
import { AddressIndex } from "../../src/gossip/peers/address-index.ts";
import { BootstrapAddresses } from "../../src/gossip/peers/bootstrap-addresses.ts";
import { MemoryStorage } from "./support.ts";

function made(...known: [string, number][]): BootstrapAddresses {
  const addresses = new BootstrapAddresses("own:1", new AddressIndex());
  for (const [address, nodeId] of known) addresses.add(address, nodeId);
  return addresses;
}

/** No known address, and a storage that holds these. */
function withStorage(...stored: string[]) {
  const [addresses, memory] = [made(), new MemoryStorage(...stored)];
  addresses.setStorage(memory);
  return { addresses, memory };
}

describe("H1: setting a storage", () => {
  test("loads the stored addresses; their owners are unknown", () => {
    const { addresses, memory } = withStorage("a:1", "b:1");
    expect([addresses.list(), addresses.ownerOf("a:1"), memory.writes]).toEqual([["a:1", "b:1"], 0, 0]);
  });

  test("writes the known addresses if there are more of them", () => {
    const memory = new MemoryStorage("a:1");
    made(["c:1", 3], ["a:1", 1]).setStorage(memory);
    expect([memory.addresses, memory.writes]).toEqual([["c:1", "a:1"], 1]);
  });

  test("H5: never includes the node's own address", () => {
    const { addresses, memory } = withStorage("own:1", "b:1");
    expect(addresses.list()).toEqual(["b:1"]);
    addresses.add("c:1", 3);
    expect(memory.addresses).toEqual(["b:1", "c:1"]);
  });

  test("a storage that fails loses its contents and has no other effect", () => {
    const addresses = made(["a:1", 1]);
    const fail = () => {
      throw new Error("disk");
    };
    addresses.setStorage({ read: fail, write: fail });
    addresses.add("b:1", 2);
    expect(addresses.list()).toEqual(["a:1", "b:1"]);
  });
});

test("H2: a known address is not stored again, but its owner is updated", () => {
  const { addresses, memory } = withStorage("a:1");
  for (const nodeId of [1, 2]) {
    addresses.add("a:1", nodeId);
    expect(addresses.ownerOf("a:1")).toBe(nodeId);
  }
  expect(memory.writes).toBe(0);
});

test("D5: a new one is stored", () => {
  const { addresses, memory } = withStorage();
  addresses.add("a:1", 1);
  expect(memory.addresses).toEqual(["a:1"]);
});

test("D5: later changes do not modify a record that was written", () => {
  const addresses = made();
  const written: Iterable<string>[] = [];
  addresses.setStorage({ read: () => [], write: (list) => void written.push(list) });
  const known = Array.from({ length: 20 }, (_, index) => ({ address: `a${index}:1`, nodeId: index + 1 }));
  for (const { address, nodeId } of known) addresses.add(address, nodeId);
  addresses.cleanUp(known.slice(3, 5));
  addresses.add("b:1", 30);
  const all = known.map(({ address }) => address);
  expect(written.map((list) => [...list])).toEqual([
    ...all.map((_, index) => all.slice(0, index + 1)),
    ["a3:1", "a4:1"],
    ["a3:1", "a4:1", "b:1"],
  ]);
});

describe("H3: cleaning up", () => {
  test("keeps only the currently known nodes, also in storage, and happens once", () => {
    const addresses = made(["a:1", 1]);
    const memory = new MemoryStorage("a:1", "old:1");
    addresses.setStorage(memory);
    expect(addresses.needsCleanUp).toBe(true);
    addresses.cleanUp([{ address: "b:1", nodeId: 2 }]);
    expect([addresses.list(), memory.addresses, addresses.needsCleanUp]).toEqual([["b:1"], ["b:1"], false]);
  });

  test("does not happen without a storage", () => {
    expect(made(["a:1", 1]).needsCleanUp).toBe(false);
  });
});
