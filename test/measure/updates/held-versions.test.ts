import { expect, test } from "vitest";
import { HeldVersions } from "../../../src/measure/updates/held-versions.ts";

test("each version counts its own holders, and is forgotten with the last", () => {
  const held = new HeldVersions();
  const rows = () =>
    Array.from({ length: held.size }, (_, at) => `${held.holdersOf(at)} since ${held.publicationOf(at)}`);
  const [a, b, c] = [10, 20, 30].map((time) => held.add(100 + time, time));
  expect([120, 130, 130, 20].map((time) => held.hold(time))).toEqual([b, c, c, null]);
  expect(rows()).toEqual(["1 since 10", "2 since 20", "3 since 30"]);
  for (const serial of [c, b, b]) held.release(serial);
  expect([rows(), held.hold(120), held.hold(110)]).toEqual([["1 since 10", "2 since 30"], null, a]);
  expect(() => held.release(b)).toThrow("nobody holds");
});
