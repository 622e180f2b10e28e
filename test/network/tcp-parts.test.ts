// Parts of the TCP model, each without a network.
import { expect, test, vi } from "vitest";
import { Scheduler } from "../../src/kernel/scheduler.ts";
import { millisecond, second } from "../../src/kernel/time.ts";
import { Cubic } from "../../src/network/tcp/cubic.ts";
import { LossDetector } from "../../src/network/tcp/loss-detector.ts";
import { fullSegment } from "../../src/network/tcp/overhead.ts";
import { RoundTripEstimate } from "../../src/network/tcp/round-trip-estimate.ts";
import { TimedBytes } from "../../src/network/tcp/timed-bytes.ts";
import { Timeouts } from "../../src/network/tcp/timeouts.ts";
import fc from "../property.ts";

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

test.each([
  [true, 1],
  [false, 0],
])("when a segment arrives long after a lost one, a sender (alive: %s) has retransmitted %i times", (lives, count) => {
  const [scheduler, send] = [new Scheduler(), vi.fn()];
  const path = { latency: () => 10 * millisecond, acknowledgementDelay: () => 10 * millisecond, loss: () => 0 };
  const link = {
    ...path,
    reverse: path,
    senderId: 1,
    isAlive: true,
    isUp: true,
    sendQueue: null,
    isLossy: () => true,
    roundTrip: () => 20 * millisecond,
  };
  const detector = new LossDetector(scheduler, link, null);
  detector.lost({ bytes: 100, send }, 0);
  link.isAlive = lives;
  if (!lives) detector.end();
  scheduler.scheduleAt(1000 * millisecond, () => detector.arrived(100, false), 1);
  scheduler.run(5000 * millisecond);
  expect(send).toHaveBeenCalledTimes(count);
});

test("timeouts in a list fire when the scheduler's own timers would", async () => {
  await fc.assert(
    fc.property(fc.array(fc.tuple(fc.nat(30), fc.nat(20))), (plan) => {
      const scheduler = new Scheduler();
      const timeouts = new Timeouts(scheduler, 21);
      const [listed, plain] = [{}, {}];
      for (const [index, [start, life]] of plan.entries()) {
        const note = (log) => () => Object.assign(log, { [index]: scheduler.now });
        scheduler.schedule(2 * start, () => {
          for (const timer of [timeouts.start(note(listed), index), scheduler.schedule(21, note(plain), index)])
            scheduler.schedule(2 * life, () => timer.cancel());
        });
      }
      scheduler.run(200);
      expect(listed).toEqual(plain);
    }),
  );
});

test("rings that grow side by side are each first in, first out", async () => {
  const step = fc.record({ which: fc.nat(2), pushes: fc.nat(9), shifts: fc.nat(7) });
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 30, size: "max" }), (steps) => {
      const all = [0, 1, 2].map(() => ({ ring: new TimedBytes(), model: [] as number[] }));
      let time = 2 ** 40;
      for (const { which, pushes, shifts } of steps) {
        const { ring, model } = all[which]!;
        for (let left = pushes; left > 0; left--) {
          model.push(++time);
          ring.push(time, time % 1000);
        }
        const due = model.splice(0, shifts);
        expect(due.map(() => [ring.nextTime, ring.shift()])).toEqual(due.map((time) => [time, time % 1000]));
        expect([ring.isEmpty, ring.nextTime]).toEqual([model.length === 0, model[0] ?? Number.POSITIVE_INFINITY]);
      }
    }),
  );
});
