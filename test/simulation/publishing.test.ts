import { expect, test } from "vitest";
import { Random } from "../../src/kernel/random.ts";
import { Scheduler } from "../../src/kernel/scheduler.ts";
import { publishing } from "../../src/simulation/workload/publishing.ts";
import { SequenceNumbers } from "../../src/simulation/workload/sequence-numbers.ts";

const infos = [{ key: "k{of}", size: 8, ttl: Infinity }];
const usual = { infos, from: [1], of: null, at: 10, every: null, phase: "fixed", jitter: 0 };

/** When node 1 publishes in the first 100 ns, and for which subject. It restarts at 80 ns, which changes nothing. */
function publications(item: object, startsAt = 0): string {
  const scheduler = new Scheduler();
  const found: string[] = [];
  let hasStarted = false;
  const publishers = {
    scheduler,
    hasStarted: () => hasStarted,
    filledIn: (text: string) => text,
    publish: (_: number, [{ key }]) => found.push(`${key}@${scheduler.now}`),
  };
  const workload = publishing({ ...usual, ...item }, new Random(1), publishers, new SequenceNumbers());
  for (const time of [startsAt, 80]) {
    scheduler.scheduleAt(time, () => {
      hasStarted = true;
      workload.nodeStarted(1);
    });
  }
  scheduler.run(100);
  return found.join(" ");
}

test.for([
  [{}, "k1@10"],
  [{ every: 40 }, "k1@10 k1@50 k1@90"],
  [{ every: 60, burst: { count: 3, spacing: 2 } }, "k1@10 k1@12 k1@14 k1@70 k1@72 k1@74"],
  [{ every: 80, of: [7, 8, 9] }, "k7@10 k8@36 k9@63 k7@90"],
  [{ of: [7, 8] }, "k7@10 k8@10"],
])("an item at 10 ns with %j publishes %s", ([item, expected]) => {
  expect(publications(item)).toBe(expected);
});

test.for([
  [9, "k7@10 k8@60"],
  [11, "k7@21 k8@71"],
])("a node that starts at %i ns counts `at` from its start only if it has missed it", ([startsAt, expected]) => {
  expect(publications({ every: 100, of: [7, 8] }, startsAt)).toBe(expected);
});
