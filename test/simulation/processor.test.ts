import { expect, it } from "vitest";
import { Scheduler } from "../../src/kernel/scheduler.ts";
import type { Job } from "../../src/simulation/job.ts";
import { SingleCore } from "../../src/simulation/processor.ts";
import { ArrivalOrder } from "../../src/simulation/run-queue.ts";
import { SeveralCores } from "../../src/simulation/several-cores.ts";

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

it.for([SingleCore, SeveralCores])("%o knows since when its oldest job has been there", (Processor) => {
  const scheduler = new Scheduler();
  const processor = new Processor(scheduler, new ArrivalOrder(), 1);
  const host = { id: 1, isSuspended: false, slowness: 1, defer: () => {} };
  const seen: number[] = [];
  // The jobs end at 5, 9 and 13 s.
  for (const time of [1e9, 3e9, 4e9])
    scheduler.scheduleAt(time, () => processor.submit({ host, cost: 4e9, strand: null, next: null, run: () => {} }));
  for (const time of [0, 4.5e9, 6e9, 10e9, 14e9])
    scheduler.scheduleAt(time, () => seen.push(processor.oldestJobSince()));
  scheduler.run(20e9, () => false);
  expect(seen).toEqual([Infinity, 1e9, 3e9, 4e9, Infinity]);
});
