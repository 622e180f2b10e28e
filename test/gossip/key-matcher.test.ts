import { describe, expect, test } from "vitest";
import { type KeyPattern, matchClassOf, matcherOf } from "../../src/gossip/key-matcher.ts";
import { keyOf } from "../../src/gossip/keys.ts";

describe("K1: matches keys by pattern", () => {
  const texts = ["node:1", "my-node:1", "node", "store:1", "system-db", "a.b", "axb"];
  const matched = (pattern: KeyPattern) => texts.filter((text) => matcherOf(pattern)(keyOf(text)));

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
  const [first, second] = [keyOf("QQ-7"), keyOf("QQ-8")];
  const shared = matchClassOf(first);
  expect(matchClassOf(second)).toBe(shared);
  matcherOf(/QQ-8/);
  expect(matchClassOf(first)).toBe(shared);
  expect(matchClassOf(second)).not.toBe(shared);
});
