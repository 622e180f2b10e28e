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
