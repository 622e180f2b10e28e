import { expect, test } from "vitest";
import { metrics, small } from "./support.ts";

test.each(small)("E8: a node with its own address in its join list dials itself once (%i nodes, seed %i)", (...run) => {
  const { loopbacks, last } = metrics(8, "with a sentinel", run);
  expect(loopbacks).toBe(1);
  expect(last).toBeLessThan(1);
});

test("E8: without a sentinel, a node alone dials itself every second, and less often the more addresses it knows", () => {
  const [alone, nine, many] = [1, 9, 27].map((nodes) => metrics(8, "without", [nodes, 1]).loopbacks);
  expect(alone).toBe(20);
  expect(nine).toBeLessThan(8);
  expect(many).toBeLessThan(nine!);
});

test.each(small)(
  "E9: v2.1 notices within 9 s that a partition has healed; older timers take longer (%i nodes, seed %i)",
  (...run) => {
    expect(metrics(9, "version 2.1", run).seen).toBeLessThan(9);
    expect(metrics(9, "old stall interval", run).seen).toBeLessThan(9);
    const old = metrics(9, "old timers", run).seen;
    expect(old).toBeGreaterThan(9);
    // The sentinel was published last at 0 s, the cut healed at 25 s, and a stall timer comes within 37.5 s.
    expect(old).toBeLessThan(120 - 25 + 37.5 + 1);
  },
);

test.each(small)(
  "E11: a stalled node dials an address every second, including its current peers (%i nodes, seed %i)",
  (...run) => {
    const { before, dialled, duplicate, refused } = metrics(11, "version 2.1", run);
    expect(before).toBe(0);
    expect(dialled).toBeGreaterThan(0.9);
    expect(dialled).toBeLessThan(1.1);
    expect(duplicate).toBeGreaterThan(0.05);
    expect(refused).toBeGreaterThan(0.5);
  },
);

test.each(small)("E12: a second sentinel keeps two halves of a cluster separate (%i nodes, seed %i)", (...run) => {
  expect(metrics(12, "one sentinel", run).across).toBeLessThan(5);
  expect(metrics(12, "two sentinels, expired", run).across).toBe(Number.POSITIVE_INFINITY);
});

test("E12: nodes that tighten can reconnect the halves through descriptors that have not expired", () => {
  const across = (setting: string, seed: number) => metrics(12, setting, [64, seed]).across;
  const rejoined = [1, 2, 3, 4, 5].filter((seed) => across("two sentinels", seed) < 300);
  expect(rejoined).not.toEqual([]);
  expect(rejoined.map((seed) => across("two sentinels, expired", seed))).toEqual(
    rejoined.map(() => Number.POSITIVE_INFINITY),
  );
});

test.each(small)(
  "E13: a restarted node does not get back the infos that it had published itself (%i nodes, seed %i)",
  (...run) => {
    const { holders, own, other } = metrics(13, "version 2.1", run);
    expect(own).toBe(0);
    expect(holders).toBe(run[0] - 1);
    expect(other).toBeLessThan(2);
  },
);
