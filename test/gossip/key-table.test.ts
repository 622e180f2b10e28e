import { expect, test } from "vitest";
import { Key } from "../../src/gossip/keys.ts";
import { KeyTable } from "../../src/gossip/store/key-table.ts";
import { IntList } from "../../src/gossip/store/records/int-list.ts";
import fc, { cases } from "../property.ts";
import { connectedNode } from "./conversation.ts";
import { second } from "./support.ts";

test("a table forgets a key with its last reference, and reuses its indices", () => {
  const table = new KeyTable();
  const key = table.retain(new Key("node:7"));
  expect(table.retain(new Key("node:7"))).toBe(key);
  table.release(key.index);
  expect(table.find("node:7")).toBe(key);
  table.release(key.index);
  expect(table.size).toBe(0);
  expect(table.retain(new Key("node:8"))).toMatchObject({ index: key.index, nodeIndex: key.nodeIndex });
  expect(table.retain(key).index).not.toBe(key.index);
});

test("a forgotten key that is retained again gets an index that no other key will have", () => {
  const table = new KeyTable();
  const key = table.retain(new Key("a"));
  table.release(key.index);
  const again = table.retain(key);
  expect(table.find("a")).toBe(again);
  expect(table.retain(new Key("b")).index).not.toBe(again.index);
});

test("a permanent table keeps each key and its index", () => {
  const table = new KeyTable({ isPermanent: true });
  const key = table.retain(new Key("a"));
  table.release(key.index);
  expect(table.retain(new Key("b")).index).not.toBe(key.index);
  expect(table.retain(new Key("a"))).toBe(key);
});

test("keys sort by their texts while they come and go", async () => {
  const toggles = fc.array(fc.array(fc.nat(80), { maxLength: 60, size: "max" }), { maxLength: 8 });
  const sorts = fc.property(toggles, (rounds) => {
    const table = new KeyTable();
    const held = new Map<string, number>();
    for (const round of rounds) {
      for (const text of round.map(String)) {
        if (held.has(text)) table.release(held.get(text)!);
        if (!held.delete(text)) held.set(text, table.retain(new Key(text)).index);
      }
      const list = new IntList();
      for (const index of held.values()) list.push(index);
      table.sort(list);
      expect(Array.from(list.values(), (index) => table.at(index).text)).toEqual([...held.keys()].sort());
    }
  });
  await fc.assert(sorts, { numRuns: cases(50) });
});

test("S11: a node that sees keys come and go keeps only the live ones, and sends each once", () => {
  const { node, stream } = connectedNode();
  const { gossip, environment } = node;
  const keys = Array.from({ length: 300 }, (_, index) => `job-${index}:state`);
  for (const key of keys) {
    gossip.addInfo(key, new Uint8Array(1), second);
    environment.advance(second / 10);
  }
  const sent = stream.sent.flatMap(({ delta }) => delta.map(({ key }) => key));
  expect(sent.filter((key) => key.startsWith("job"))).toEqual(keys);
  expect(gossip.store.keyTable.size).toBeLessThan(20);
  expect(gossip.store.keyTable.find(keys.at(-1)!)?.index).toBeLessThan(20);
});
