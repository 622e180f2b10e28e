import { describe, expect, test } from "vitest";
import { Key } from "../../src/gossip/keys.ts";
import { KeyMatchers, type KeyPattern } from "../../src/gossip/store/key-matcher.ts";

const matchers = new KeyMatchers();

describe("K1: matches keys by pattern", () => {
  const texts = ["node:1", "my-node:1", "node", "store:1", "system-db", "a.b", "axb"];
  const matched = (pattern: KeyPattern) => texts.filter((text) => matchers.of(pattern)(new Key(text)));

  test.each<[KeyPattern, string[]]>([
    [".*", texts],
    [{ prefix: "node" }, ["node:1", "my-node:1"]],
    [{ prefix: "a.b" }, []],
    [/a.b/, ["a.b", "axb"]],
    [/^node/, ["node:1", "node"]],
    [/NODE/i, ["node:1", "my-node:1", "node"]],
    [/NODE/, []],
    [/node/g, ["node:1", "my-node:1", "node"]],
    [/store/y, ["store:1"]],
  ])("%s", (pattern, expected) => {
    expect(matched(pattern)).toEqual(expected);
    // No match depends on the one before.
    expect(matched(pattern)).toEqual(expected);
  });
});

test("K1: keys share a match class until a pattern tells them apart", () => {
  const [first, second] = [new Key("QQ-7"), new Key("QQ-8")];
  const shared = matchers.classOf(first);
  expect(matchers.classOf(second)).toBe(shared);
  matchers.of(/QQ-8/);
  expect(matchers.classOf(first)).toBe(shared);
  expect(matchers.classOf(second)).not.toBe(shared);
});
