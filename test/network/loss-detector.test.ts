import { expect, test, vi } from "vitest";
import { Scheduler } from "../../src/kernel/scheduler.ts";
import { millisecond as ms } from "../../src/kernel/time.ts";
import { LossDetector } from "../../src/network/tcp/loss-detector.ts";

test.each([
  [true, 1],
  [false, 0],
])("when a segment arrives long after a lost one, a sender (alive: %s) has retransmitted %i times", (lives, count) => {
  const [scheduler, send] = [new Scheduler(), vi.fn()];
  const path = { latency: () => 10 * ms, acknowledgementDelay: () => 10 * ms, loss: () => 0 };
  const link = {
    ...path,
    reverse: path,
    senderId: 1,
    isAlive: true,
    isUp: true,
    sendQueue: null,
    isLossy: () => true,
    roundTrip: () => 20 * ms,
  };
  const detector = new LossDetector(scheduler, link, null);
  detector.lost({ bytes: 100, send }, 0);
  link.isAlive = lives;
  if (!lives) detector.end();
  scheduler.scheduleAt(1000 * ms, () => detector.arrived(100, false), 1);
  scheduler.run(5000 * ms);
  expect(send).toHaveBeenCalledTimes(count);
});
