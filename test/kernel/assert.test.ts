import { expect, test } from "vitest";
import { assert, assertDefined, InvariantError, notNull } from "../../src/kernel/assert.ts";

test("what must hold or exist does, or ends in an InvariantError", () => {
  expect([0, null].map((value) => assertDefined(value))).toEqual([0, null]);
  expect([false, undefined].map((value) => notNull(value))).toEqual([false, undefined]);
  assert(true, "never seen");
  expect(() => assertDefined(undefined)).toThrow(InvariantError);
  expect(() => notNull(null)).toThrow(InvariantError);
  expect(() => assert(false, "as text")).toThrow(new InvariantError("as text"));
  expect(() => assert(false, () => "made when needed")).toThrow(new InvariantError("made when needed"));
});
