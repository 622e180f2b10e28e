import { describe, expect, test } from "vitest";
import { Random } from "../../src/kernel/random.ts";
import type { Job, Worker } from "../../src/simulation/job.ts";
import { ArrivalOrder, GoOrder, RoundRobin, type RunQueue } from "../../src/simulation/run-queue.ts";

const host: Worker = { id: 1, isSuspended: false, slowness: 1, defer: () => {} };

type Named = Job & { readonly name: string };

const job = (name: string): Named => ({ name, host, cost: 0, strand: null, next: null, run() {} });
const [a, b, c] = [{}, {}, {}];

function emptied(queue: RunQueue): string[] {
  const names: string[] = [];
  for (let next = queue.shift(); next !== null; next = queue.shift()) names.push((next as Named).name);
  return names;
}

test("runs jobs in the order of arrival", () => {
  const queue = new ArrivalOrder();
  queue.pushMessage(job("message"));
  queue.push(job("ready"));
  queue.pushTimed(job("timed"));
  expect(emptied(queue)).toEqual(["message", "ready", "timed"]);
});

describe("round robin", () => {
  /** Jobs are named after their strands. Those in capitals take time. */
  function order(names: string): string {
    const queue = new RoundRobin();
    const strands: Record<string, object> = { a, b, c };
    for (const name of names) {
      const lower = name.toLowerCase();
      const work = Object.assign(job(name), { cost: name === lower ? 0 : 1, strand: strands[lower] ?? null });
      if (lower === "t") queue.pushTimed(work);
      else queue.push(work);
    }
    return emptied(queue).join("");
  }

  test.each([
    ["no socket waits for the backlog of another", "AAABBC", "ABCABA"],
    ["timers share a turn", "TTTAA", "TATAT"],
    ["each job without a strand has a turn", "AAXYZ", "AXYZA"],
    ["a turn lasts until it has taken time", "aAABBtt", "aABttAB"],
  ])("%s", (_, names, expected) => {
    expect(order(names)).toBe(expected);
  });
});

describe.each([
  ["arrival", () => new ArrivalOrder()],
  ["round robin", () => new RoundRobin()],
  ["go", () => new GoOrder()],
])("%s", (_, create: () => RunQueue) => {
  test("runs jobs started by another job first", () => {
    const queue = create();
    queue.push(job("ready"));
    queue.pushStarted(job("first"));
    queue.pushStarted(job("second"));
    expect(emptied(queue)).toEqual(["first", "second", "ready"]);
  });

  test("runs every job once, keeping the order within a stream and of other work", { tags: "slow" }, () => {
    const random = new Random("run queue");
    for (let round = 0; round < 200; round++) {
      const queue = create();
      const streams = [a, b, c];
      const pushed: string[] = [];
      const shifted: string[] = [];
      const shift = () => {
        const next = queue.shift() as Named | null;
        if (next !== null) shifted.push(next.name);
      };
      for (let step = 0; step < 300; step++) {
        const kind = random.below(5);
        const name = `${["stream 0", "stream 1", "stream 2", "ready", "timed"][kind]}: ${step}`;
        if (random.uniform() < 0.4) shift();
        if (kind < 3) queue.pushMessage(job(name), streams[kind]!);
        else if (kind === 3) queue.push(job(name));
        else queue.pushTimed(job(name));
        pushed.push(name);
      }
      while (shifted.length < pushed.length) shift();
      expect(queue.shift()).toBe(null);
      for (const kind of ["stream 0", "stream 1", "stream 2", "ready", "timed"]) {
        const ofKind = (names: string[]) => names.filter((name) => name.startsWith(kind));
        expect(ofKind(shifted)).toEqual(ofKind(pushed));
      }
    }
  });
});

describe("Go's order", () => {
  test("the stream that received a message last is read first, and each stream in order", () => {
    const queue = new GoOrder();
    queue.pushMessage(job("a1"), a);
    queue.pushMessage(job("b1"), b);
    queue.pushMessage(job("a2"), a);
    queue.pushMessage(job("c1"), c);
    expect(emptied(queue)).toEqual(["c1", "b1", "a1", "a2"]);
  });

  test("messages that arrive meanwhile wait for the next poll of the network", () => {
    const queue = new GoOrder();
    queue.pushMessage(job("a1"), a);
    queue.pushMessage(job("b1"), b);
    const first = queue.shift() as Named;
    queue.pushMessage(job("c1"), c);
    queue.pushMessage(job("b2"), b);
    expect([first.name, ...emptied(queue)]).toEqual(["b1", "a1", "b2", "c1"]);
  });

  test("other work keeps its position among the messages", () => {
    const queue = new GoOrder();
    queue.pushMessage(job("a1"), a);
    queue.push(job("ready"));
    queue.pushTimed(job("timed"));
    queue.pushMessage(job("b1"), b);
    expect(emptied(queue)).toEqual(["b1", "ready", "timed", "a1"]);
  });

  test("every 61st time, a timer runs before all other work", () => {
    const queue = new GoOrder();
    for (let index = 1; index <= 150; index++) queue.push(job(`${index}`));
    for (const name of ["first", "second", "third"]) queue.pushTimed(job(name));
    const names = emptied(queue);
    // The third waits for its turn, as 61 later nothing else is left.
    expect(["first", "second", "third"].map((name) => names.indexOf(name))).toEqual([60, 121, 152]);
    expect(names).toHaveLength(153);
  });
});
