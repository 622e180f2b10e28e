import { expect, it } from "vitest";
import { Scheduler } from "../../src/kernel/scheduler.ts";
import type { Job } from "../../src/simulation/job.ts";
import { SingleCore } from "../../src/simulation/processor.ts";
import { ArrivalOrder } from "../../src/simulation/run-queue.ts";

it("measures its busy time and its longest busy period", () => {
  const scheduler = new Scheduler();
  const processor = new SingleCore(scheduler, new ArrivalOrder());
  const host = { id: 1, isSuspended: false, slowness: 2, defer: () => {} };
  const job = (cost: number): Job => ({ host, cost, strand: null, next: null, run: () => {} });
  scheduler.scheduleAt(100, () => {
    processor.submit(job(10));
    processor.submit(job(5));
  });
  scheduler.scheduleAt(200, () => processor.submit(job(3)));
  scheduler.run(1000, () => false);
  expect([processor.busy, processor.backlog]).toEqual([36, 30]);
});
