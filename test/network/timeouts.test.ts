import { expect, test } from "vitest";
import { Scheduler } from "../../src/kernel/scheduler.ts";
import { Timeouts } from "../../src/network/tcp/timeouts.ts";
import fc from "../property.ts";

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
