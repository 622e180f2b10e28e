import { describe, expect, test } from "vitest";
import { AddressBook, type AddressBookNode, readValue } from "../../src/gossip/peers/address-book.ts";
import { AddressIndex } from "../../src/gossip/peers/address-index.ts";
import { BootstrapAddresses } from "../../src/gossip/peers/bootstrap-addresses.ts";
import { encodeValue } from "../../src/gossip/wire/checksum.ts";
import { encodeNodeDescriptor, type NodeDescriptor } from "../../src/gossip/wire/descriptors.ts";
import { descriptor } from "./support.ts";

function makeBook(options: Partial<AddressBookNode> = {}) {
  const log: string[] = [];
  const store = new Map<string, Uint8Array>();
  const addresses = new BootstrapAddresses("own:1", new AddressIndex());
  const book = new AddressBook(
    {
      address: "own:1",
      locality: [],
      addressReuse: "erase",
      stored: (key) => store.get(key),
      recomputeMaxPeers: (nodes) => log.push(`nodes ${nodes}`),
      addResolver: (address) => log.push(`resolver ${address}`),
      publishTombstone: (nodeId) => log.push(`tombstone ${nodeId}`),
      ...options,
    },
    addresses,
  );
  return {
    book,
    addresses,
    store,
    take: () => log.splice(0),
    learn(nodeId: number, address: string, rest: Partial<NodeDescriptor> = {}) {
      book.update(`node:${nodeId}`, valueFor(nodeId, address, rest));
      return log.splice(0);
    },
    tombstone(nodeId: number) {
      book.update(`node:${nodeId}`, encodeValue(`node:${nodeId}`, new Uint8Array()));
      return log.splice(0);
    },
  };
}

function valueFor(nodeId: number, address: string, rest: Partial<NodeDescriptor> = {}): Uint8Array {
  return encodeValue(`node:${nodeId}`, encodeNodeDescriptor({ ...descriptor(nodeId, address), ...rest }, "2.1"));
}

describe("AddressBook", () => {
  test("D3, D5: a new node is counted, and its address becomes a resolver and a bootstrap address", () => {
    const { book, addresses, learn } = makeBook();
    expect(learn(2, "b:1")).toEqual(["nodes 1", "resolver b:1"]);
    expect(book.addressOf(2)).toBe("b:1");
    expect(book.addressOf(3)).toBeNull();
    expect(addresses.size).toBe(1);
  });

  test("D2: receiving the same address again changes nothing, even in a different descriptor", () => {
    const { addresses, learn } = makeBook();
    learn(2, "b:1");
    expect(learn(2, "b:1")).toEqual([]);
    expect(learn(2, "b:1", { attrs: ["ssd"] })).toEqual([]);
    expect(addresses.size).toBe(1);
  });

  test("D3: the node's own address is counted, but not stored", () => {
    const { book, addresses, learn } = makeBook();
    expect(learn(1, "own:1")).toEqual(["nodes 1"]);
    expect([book.addressOf(1), addresses.size]).toEqual(["own:1", 0]);
  });

  // Defect: the empty address becomes a resolver, and is dialled later; the original's parser refuses it as one.
  test("D3: a node without an address is counted, but not stored", () => {
    const { addresses, learn } = makeBook();
    expect(learn(2, "")).toEqual(["nodes 1"]);
    expect(addresses.size).toBe(0);
  });

  test("D.2 22: a node that has moved is found at its new address", () => {
    const { book, addresses, learn } = makeBook();
    learn(2, "b:1");
    expect(learn(2, "c:1")).toEqual(["nodes 1", "resolver c:1"]);
    expect([book.addressOf(2), addresses.size]).toEqual(["c:1", 2]);
  });

  test("D.2 21, D4: the previous owner of an address is removed and marked as dead", () => {
    const { book, addresses, learn } = makeBook();
    learn(1, "a:1");
    learn(2, "b:1");
    expect(learn(3, "a:1")).toEqual(["nodes 3", "resolver a:1", "nodes 2", "tombstone 1"]);
    expect([book.addressOf(1), book.addressOf(2), book.addressOf(3)]).toEqual([null, "b:1", "a:1"]);
    expect(addresses.size).toBe(2);
  });

  test("D.2 22: a node that moves to an address in use replaces its previous owner up to v2.1.3; from 19.1 on both stay", () => {
    for (const addressReuse of ["erase", "keep"] as const) {
      const { book, learn } = makeBook({ addressReuse });
      for (const id of [1, 2, 3]) learn(id, `host:${id}`);
      const erased = addressReuse === "erase";
      expect(learn(2, "host:3")).toEqual(["nodes 3", "resolver host:3", ...(erased ? ["nodes 2", "tombstone 3"] : [])]);
      expect([1, 2, 3].map((id) => book.addressOf(id))).toEqual(["host:1", "host:3", erased ? null : "host:3"]);
    }
  });

  test("D1: a tombstone removes the node once", () => {
    const { book, learn, tombstone } = makeBook();
    learn(2, "b:1");
    learn(3, "c:1");
    expect(tombstone(2)).toEqual(["nodes 1"]);
    expect(book.addressOf(2)).toBeNull();
    expect(tombstone(2)).toEqual([]);
    expect(learn(2, "b:1")).toEqual(["nodes 2", "resolver b:1"]);
  });

  test("a value that is not a descriptor is ignored", () => {
    const { book, take } = makeBook();
    book.update("node:2", Uint8Array.of(0, 0, 0, 0, 3, 0xff));
    book.update("node:2", Uint8Array.of(1, 2));
    expect(take()).toEqual([]);
  });
});

describe("D6: looking up a node", () => {
  test("reads the descriptor cached by the callback; before the callback has run, reads the store and verifies the checksum", () => {
    const { book, store, learn } = makeBook();
    learn(2, "b:1");
    store.set("node:3", valueFor(3, "c:1"));
    store.set("node:4", valueFor(3, "c:1"));
    expect([book.descriptorOf(2).address, book.descriptorOf(3).address]).toEqual(["b:1", "c:1"]);
    expect([2, 3, 4, 5].map((id) => book.addressOf(id))).toEqual(["b:1", "c:1", null, null]);
    expect(() => book.descriptorOf(4)).toThrow("value of node:4 does not match its checksum");
    expect(() => book.descriptorOf(5)).toThrow("no descriptor of node 5 is known");
  });

  test("reports that a node was removed", () => {
    const { book, store, learn, tombstone } = makeBook();
    learn(2, "b:1");
    store.set("node:2", encodeValue("node:2", new Uint8Array()));
    tombstone(2);
    expect(() => book.descriptorOf(2)).toThrow("node 2 has been removed from the cluster");
    expect(book.addressOf(2)).toBeNull();
  });

  test("D.2 24: an address for a locality tier of this node takes precedence over the public one", () => {
    const zone = (value: string) => ({ key: "zone", value });
    const { book, learn } = makeBook({ locality: [zone("1")] });
    const localityAddresses = [
      { address: "private2:1", tier: zone("2") },
      { address: "private1:1", tier: zone("1") },
    ];
    learn(1, "public1:1", { localityAddresses });
    learn(2, "public2:1", { localityAddresses: localityAddresses.slice(0, 1) });
    expect([book.addressOf(1), book.addressOf(2)]).toEqual(["private1:1", "public2:1"]);
  });

  test("a tier is shared if both its key and its value are, whichever of several it is", () => {
    const tier = (key: string, value: string) => ({ key, value });
    const { book, learn } = makeBook({ locality: [tier("region", "eu"), tier("zone", "1")] });
    const localityAddresses = [
      { address: "rack:1", tier: tier("rack", "1") },
      { address: "region:1", tier: tier("region", "us") },
      { address: "zone:1", tier: tier("zone", "1") },
    ];
    learn(1, "public:1", { localityAddresses });
    expect(book.addressOf(1)).toBe("zone:1");
  });
});

test("D6: reading a value returns the data if the checksum matches, and throws otherwise", () => {
  const bytes = encodeValue("a", Buffer.from("data"));
  expect(Buffer.from(readValue("a", bytes)).toString()).toBe("data");
  expect(() => readValue("b", bytes)).toThrow("checksum");
});
