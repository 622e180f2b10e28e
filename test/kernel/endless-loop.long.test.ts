import { expect, test } from "vitest";
import { Event } from "../../src/kernel/event.ts";
import { Scheduler } from "../../src/kernel/scheduler.ts";

test("a loop of events that take no time is stopped", () => {
  class Loop extends Event {
    override fire(): void {
      scheduler.post(scheduler.now, this);
    }
  }
  const scheduler = new Scheduler();
  scheduler.post(1, new Loop());
  expect(() => scheduler.run(2)).toThrow("time stands still at 1 ns");
});
