import { describe, expect, it } from "vitest";
import { Scheduler } from "../../src/kernel/scheduler.ts";
import type { Job } from "../../src/simulation/job.ts";
import { type Processor, SingleCore } from "../../src/simulation/processor.ts";
import { ArrivalOrder } from "../../src/simulation/run-queue.ts";
import { SeveralCores } from "../../src/simulation/several-cores.ts";
import fc from "../property.ts";
import { millisecond, record } from "./support.ts";

const singleCore = (scheduler: Scheduler) => new SingleCore(scheduler, new ArrivalOrder());

function machine(
  cores: number,
  make = (scheduler: Scheduler): Processor => new SeveralCores(scheduler, new ArrivalOrder(), cores),
) {
  const scheduler = new Scheduler();
  const processor = make(scheduler);
  const host = { id: 1, isSuspended: false, slowness: 1, defer: () => {} };
  /** When each job was done. */
  const done: string[] = [];
  const job = (name: string, cost: number, strand: object | null = null, effect = () => {}): Job => ({
    host,
    cost,
    strand,
    next: null,
    run: () => {
      done.push(`${name} ${scheduler.now}`);
      effect();
    },
  });
  return { scheduler, processor, host, done, job, run: () => scheduler.run(1000, () => false) };
}

it("a single core measures its busy time and its longest busy period", () => {
  const { scheduler, processor, host, job, run } = machine(1, singleCore);
  host.slowness = 2;
  scheduler.scheduleAt(100, () => {
    processor.submit(job("a", 10));
    processor.submit(job("b", 5));
  });
  scheduler.scheduleAt(200, () => processor.submit(job("c", 3)));
  run();
  expect([processor.busy, processor.backlog]).toEqual([36, 30]);
});

describe("a processor with two cores", () => {
  it("works on two jobs at a time, in their order", () => {
    const { processor, done, job, run } = machine(2);
    for (const [name, cost] of Object.entries({ a: 10, b: 4, c: 3, d: 1 })) processor.submit(job(name, cost));
    run();
    expect(done).toEqual(["b 4", "c 7", "d 8", "a 10"]);
  });

  it("works on one job of a strand at a time, in their order, and on others meanwhile", () => {
    const { processor, done, job, run } = machine(2);
    const reader = {};
    processor.submitMessage(job("first", 10, reader), reader);
    processor.submitMessage(job("second", 1, reader), reader);
    processor.submit(job("other", 2));
    run();
    expect(done).toEqual(["other 2", "first 10", "second 11"]);
  });

  it("finishes what a job has started on the core of that job, before the others in the queue", () => {
    const { processor, done, job, run } = machine(2);
    processor.submit(job("loop", 2, null, () => processor.submitNext(job("its message", 5))));
    processor.submit(job("long", 20));
    processor.submit(job("next", 1));
    run();
    expect(done).toEqual(["loop 2", "its message 7", "next 8", "long 20"]);
  });

  it("keeps the order in which the jobs of a strand were started, on whichever cores", () => {
    const { processor, done, job, run } = machine(2);
    const writer = {};
    const two = () => {
      processor.submitNext(job("other", 10));
      processor.submitNext(job("first", 1, writer));
    };
    processor.submit(job("one loop", 1, null, two));
    processor.submit(job("another loop", 2, null, () => processor.submitNext(job("second", 1, writer))));
    run();
    expect(done).toEqual(["one loop 1", "another loop 2", "other 11", "first 12", "second 13"]);
  });

  it("lets a job have its whole effect before the next begins, however short they are", () => {
    const { processor, done, job, run } = machine(2);
    const effect = () => {
      processor.submit(job("inner", 0));
      done.push("outer ends");
    };
    processor.submit(job("outer", 0, null, effect));
    run();
    expect(done).toEqual(["outer 0", "outer ends", "inner 0"]);
  });

  it("is busy by the share of its cores, and has a backlog only while all of them work", () => {
    const { scheduler, processor, job, run } = machine(2);
    processor.submit(job("a", 10));
    scheduler.scheduleAt(4, () => processor.submit(job("b", 10)));
    run();
    expect([processor.busy, processor.backlog]).toEqual([10, 6]);
  });
});

interface Work {
  readonly cost: number;
  /** What the job starts and what it submits. */
  readonly starts: readonly Work[];
  readonly submits: readonly Work[];
}

const workOf = (depth: number): fc.Arbitrary<Work> => {
  const next = depth === 0 ? fc.constant([]) : fc.array(workOf(depth - 1), { maxLength: 2 });
  return fc.record({ cost: fc.nat(3), starts: next, submits: next });
};

it("several cores do with one of them what a single core does", async () => {
  await fc.assert(
    fc.property(fc.array(fc.tuple(fc.nat(20), workOf(3)), { maxLength: 8 }), (arrivals) => {
      const [one, single] = [machine(1), machine(1, singleCore)].map(({ scheduler, processor, done, job, run }) => {
        let number = 0;
        const jobOf = ({ cost, starts, submits }: Work): Job =>
          job(`${number++}`, cost, null, () => {
            for (const next of submits) processor.submit(jobOf(next));
            for (const next of starts) processor.submitNext(jobOf(next));
          });
        for (const [time, first] of arrivals) scheduler.scheduleAt(time, () => processor.submit(jobOf(first)));
        run();
        return { done, busy: processor.busy, backlog: processor.backlog };
      });
      expect(one).toEqual(single);
    }),
  );
});

it.each([1, 2])("a node with %i of them handles as many messages of different peers at a time", (cores) => {
  const { received } = record({
    protocol: "clientsInterval: off",
    host: `{ cores: ${cores}, processing: { message: 10 ms, info: 0 us } }`,
    workload: ['{ key: "a:{node}", from: [2, 3], at: 2 s, size: 8 B }'],
  });
  const [first, second] = received.filter(
    ({ node, message }) => node === 1 && message.delta.some(({ key }) => key.startsWith("a:")),
  );
  expect(second!.time - first!.time < 10 * millisecond).toBe(cores === 2);
});
