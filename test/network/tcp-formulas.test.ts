import { expect, test } from "vitest";
import { millisecond, second } from "../../src/kernel/time.ts";
import { Cubic } from "../../src/network/tcp/cubic.ts";
import { fullSegment } from "../../src/network/tcp/overhead.ts";
import { RoundTripEstimate } from "../../src/network/tcp/round-trip-estimate.ts";

// From 89.2 segments towards 100, K = ∛(10.8 / 0.4) = 3 s, and W(t) = 100 + 0.4 (t − 3)³.
test.each([
  [2, [], 99.6],
  [5, [], 103.2],
  [5, [3], 99.6],
  [12, [3, 4], 103.2],
  [12, [], 1.5 * 89.2],
])("CUBIC's window after %d s, idle for %j s, is %d segments", (elapsed, pauses, segments) => {
  const [cubic, window] = [new Cubic(100 * fullSegment, null), 89.2 * fullSegment];
  cubic.grow(window, 0, 10 * second, 0);
  for (const pause of pauses) cubic.skip(pause * second);
  expect(cubic.grow(window, window, (10 + elapsed) * second, 0) / fullSegment).toBeCloseTo(segments, 6);
});

test("the timeout's margin falls once in each round trip, down to 200 ms, and rises at once", () => {
  const estimate = new RoundTripEstimate(second);
  const marginAt = (ms: number, excess = 0) => {
    estimate.measure(ms * millisecond, second, excess * millisecond);
    return estimate.margin / millisecond;
  };
  // 4 × RTTVAR goes from 2,000 to 1,500, 1,125 and 843.75 ms, and the margin follows by a quarter of the gap.
  expect([10_000, 10_999, 11_000, 11_999].map((ms) => marginAt(ms))).toEqual([1875, 1875, 1617.1875, 1617.1875]);
  for (let seconds = 12; seconds < 100; seconds++) marginAt(1000 * seconds);
  expect(marginAt(100_000)).toBe(200);
  expect(marginAt(100_001, 800)).toBe(800 / 8 + 4 * (800 / 4));
});
