import { expect, test } from "vitest";
import { lifeOf, stampOfLife } from "../../../src/gossip/extension/life.ts";
import { never } from "../../../src/gossip/stamp.ts";
import { checkKey, idAfter, quoted } from "../../../src/node/app/keys.ts";
import { durationOfSpan, timeBetween } from "../../../src/node/app/time.ts";
import { dataOf } from "../../../src/node/app/values.ts";

test("only a positive whole number after the prefix is an id", () => {
  expect(["a:1", "a:0", "a:1.5", "a:x", "b:1"].map((key) => idAfter("a:", key))).toEqual([1, null, null, null, null]);
});

test("keys, values and times are accepted up to their limits", () => {
  expect(() => checkKey("é".repeat(512))).not.toThrow();
  expect(() => checkKey(`${"é".repeat(512)}a`)).toThrow("1025 bytes");
  expect(dataOf("k", new Uint8Array(2 ** 20)).length).toBe(2 ** 20 + 1);
  expect(() => dataOf("k", new Uint8Array(2 ** 20 + 1))).toThrow("1048577 bytes");
  expect(durationOfSpan("ttl", 1)).toBe(1e6);
  for (const span of [0.9, Infinity]) expect(() => durationOfSpan("ttl", span)).toThrow("at least 1 ms");
});

test("a message quotes 60 characters, and no source code", () => {
  const long = "a".repeat(60);
  expect([long, `${long}b`, () => 1, null].map(quoted)).toEqual([`"${long}"`, `"${long}…"`, "a function", "null"]);
});

test("times between stamps are exact beyond the range of a double", () => {
  const far = 2n ** 60n;
  expect([timeBetween(far, far + 1n), timeBetween(far, never), timeBetween(0, far)]).toEqual([1, Infinity, 2 ** 60]);
  expect([lifeOf(far + 4101n), stampOfLife(far + 6n, 5)]).toEqual([5, far + 4101n]);
});
