import { expect, test } from "vitest";
import { beforeAll, ChangeLog } from "../../src/gossip/store/log.ts";
import fc from "../property.ts";

test("a reader that the log reaches gets all that was appended since (S6, S8)", async () => {
  await fc.assert(
    fc.property(fc.array(fc.tuple(fc.nat(40), fc.nat(40)), { maxLength: 60, size: "max" }), (steps) => {
      const log = new ChangeLog();
      for (const [count, behind] of steps) {
        for (let left = count; left > 0; left--) log.append(1000 + log.end);
        const from = Math.max(0, log.end - behind);
        if (!log.reaches(from, 100)) continue;
        const positions = Array.from({ length: log.end - from }, (_, at) => from + at);
        expect(positions.map((position) => log.at(position) - 1000)).toEqual(positions);
      }
    }),
  );
});

/** How many changes a log keeps in the end, if its reader is always at that position. */
function kept(positionAt: (end: number) => number, rows: number): number {
  const log = new ChangeLog();
  for (let item = 0; item < 1000; item++) {
    log.append(item);
    if (item > 100) log.reaches(positionAt(log.end), rows);
  }
  return Array.from({ length: 1000 }, (_, position) => log.reaches(position, 0)).filter(Boolean).length;
}

test("it keeps as much as its readers need, but hardly more than the table has rows", () => {
  expect(kept((end) => end - 16, 100)).toBe(16);
  expect(kept((end) => end - 17, 100)).toBe(32);
  expect(kept(() => 0, 100)).toBe(128);
  expect(kept(() => beforeAll, 100)).toBe(2);
});
