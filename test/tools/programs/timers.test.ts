import { afterEach, expect, test, vi } from "vitest";
import { Scheduler } from "../../../src/kernel/scheduler.ts";
import { VirtualTimer } from "../../../src/tools/programs/builtins/timers.ts";
import fc from "../../property.ts";

afterEach(() => void vi.useRealTimers());

test("a timer that is refreshed and cleared fires when Sinon's fake timers do", async () => {
  vi.useFakeTimers();
  const steps = fc.array(fc.integer({ min: 0, max: 30 }), { maxLength: 8 });
  const property = fc.property(fc.integer({ min: 1, max: 20 }), fc.boolean(), steps, (milliseconds, repeats, waits) => {
    const scheduler = new Scheduler();
    const after = (delay, callback) => scheduler.schedule(delay, callback);
    const [ours, theirs, start] = [[], [], Date.now()];
    const virtual = new VirtualTimer(
      { host: { watchTimer: () => null, now: () => scheduler.now }, after },
      () => ours.push(scheduler.now / 1e6),
      { milliseconds, repeats },
    );
    const reference = (repeats ? setInterval : setTimeout)(() => theirs.push(Date.now() - start), milliseconds);
    const advance = (wait) => {
      vi.advanceTimersByTime(wait);
      scheduler.run((Date.now() - start) * 1e6);
    };
    for (const wait of waits) {
      advance(wait);
      virtual.refresh();
      reference.refresh();
    }
    virtual.close();
    (repeats ? clearInterval : clearTimeout)(reference);
    advance(100);
    expect(ours).toEqual(theirs);
  });
  await fc.assert(property);
});
