import { Scheduler } from "../../../src/kernel/scheduler.ts";
import { Life } from "../../../src/tools/programs/life.ts";
import { SharedLoop } from "../../../src/tools/programs/native/event-loop.ts";

/** A process without a network, in a thread without patches. `log` has its failures and its exit. */
export function loneLife(disks = "") {
  const [scheduler, log] = [new Scheduler(), []];
  const atOnce = (code) => code();
  const host = {
    id: 1,
    nodes: 2,
    watchTimer: () => null,
    now: () => scheduler.now,
    after: (delay, code) => scheduler.schedule(delay, code),
    perform: atOnce,
    call: atOnce,
  };
  const run = { machine: () => ({ exit: () => log.push("down") }) };
  const life = new Life(host, { disks, run, loop: new SharedLoop(), onFailure: (_, error) => log.push(error.message) });
  /** Fires the pending timers, and returns its argument. */
  const settled = (value) => {
    scheduler.run(Infinity);
    return value;
  };
  return { life, log, settled };
}
