import { expect, test } from "vitest";
import { wildcard } from "../../src/scenario/wildcard.ts";
import fc, { cases } from "../property.ts";

test.each([
  ["load:*", "load:7", true],
  ["load:*", "load:", true],
  ["load:*", "xload:7", false],
  ["*", "", true],
  ["a*a", "a", false],
  ["a*a", "aa", true],
  ["*ab*ab*", "abab", true],
  ["*ab*ab*", "aba", false],
  ["a.c", "abc", false],
  ["", "", true],
  ["", "a", false],
])("%j and %j: %s", (pattern, text, fits) => {
  expect(wildcard(pattern)(text)).toBe(fits);
});

test("agrees with a regular expression", async () => {
  const text = fc.string({ unit: fc.constantFrom("a", "b", ":"), maxLength: 12 });
  const pattern = fc.string({ unit: fc.constantFrom("a", "b", ":", "*"), maxLength: 8 });
  await fc.assert(
    fc.property(pattern, text, (pattern, text) => {
      expect(wildcard(pattern)(text)).toBe(new RegExp(`^${pattern.replaceAll("*", ".*")}$`).test(text));
    }),
    { numRuns: cases(2000) },
  );
});

test("takes linear time", () => {
  expect(wildcard(`${"a*".repeat(2000)}b`)("a".repeat(100_000))).toBe(false);
});
