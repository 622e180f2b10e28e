import { expect, test } from "vitest";
import { changeRelease, releases } from "../../src/gossip/releases/versions.ts";

test("after a change of release, options are those of the new one, but for those that were set to something else", () => {
  const [from, to] = [releases["cockroach-23.1"], releases["cockroach-25.4"]];
  expect(changeRelease(from, from, to)).toEqual(to);
  expect(changeRelease({ ...from, cullInterval: 5, batchDelay: 7 }, from, to)).toEqual({
    ...to,
    cullInterval: 5,
    batchDelay: 7,
  });
  // What is not an option of releases stays.
  expect(changeRelease({ ...from, mine: 1 } as typeof from, from, to)).toEqual({ ...to, mine: 1 });
});

test("an option that only the old release has goes with it, and the others keep their order", () => {
  const changed = changeRelease<object>(
    { b: 1, mine: 1, old: 1, a: 1 },
    { a: 1, b: 1, old: 1 },
    { a: 2, b: 2, new: 2 },
  );
  expect(Object.entries(changed).join(" ")).toBe("b,2 mine,1 a,2 new,2");
});
