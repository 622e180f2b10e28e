import { describe, expect, test } from "vitest";
import { Random } from "../../src/kernel/random.ts";
import { Scheduler } from "../../src/kernel/scheduler.ts";
import { volumesOf } from "../../src/scenario/workload/volume.ts";
import type { Probe } from "../../src/simulation/trace.ts";
import { drawPublishers, publishing } from "../../src/simulation/workload/publishing.ts";
import { SequenceNumbers } from "../../src/simulation/workload/sequence-numbers.ts";
import { reportOf, scenarioOf } from "../measure/support.ts";
import { run } from "../running.ts";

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

const fieldsWith = (item: object, fields: object = {}) => ({
  duration: "5 s",
  protocol: { preset: "cockroach-25.4" },
  cluster: { nodes: 5 },
  workload: [{ key: "k", from: "random", at: "3 s", every: "100 ms", size: "8 B", ...item }],
  ...fields,
});

function publishersOf(item: object, fields: object = {}, seed = 1): number[] {
  const found: number[] = [];
  const probe: Probe = { stored: (_, node, { key, peerId }) => key === "k" && peerId === 0 && found.push(node) };
  run(scenarioOf(fieldsWith(item, fields)), { seed, probes: [probe] });
  return found;
}

test.each([
  ["running down unstarted running", [1, 4]],
  ["down unstarted down", [2]],
  ["down down", []],
])("of nodes that are '%s', only %j can be drawn", (states, eligible) => {
  const machines = states
    .split(" ")
    .map((state, index) => ({ id: index + 1, life: state === "unstarted" ? 0 : 1, isRunning: state === "running" }));
  expect(drawPublishers(machines, machines.length, new Random("draw")).sort()).toEqual(eligible);
});

describe("from: random", () => {
  test("draws one publisher for each update, uniformly", () => {
    const drawn = publishersOf({ every: undefined, burst: { count: 1000, spacing: "1 ms" } });
    expect(drawn).toHaveLength(1000);
    for (const node of [1, 2, 3, 4, 5])
      expect(Math.abs(drawn.filter((id) => id === node).length - 200)).toBeLessThan(4 * Math.sqrt(1000 * 0.2 * 0.8));
    expect(publishersOf({}, {}, 2)).not.toEqual(publishersOf({}));
  });

  test.each([
    { cluster: { nodes: 5, overlay: "ring" } },
    { protocol: { preset: "gossipsim" }, cluster: { nodes: 5, join: { first: 2 } } },
    { protocol: { preset: "consul-lan" } },
    { protocol: { preset: "dskit" } },
  ])("draws the same nodes, and delivers their updates, with %j", (fields) => {
    expect(publishersOf({}, fields)).toEqual(publishersOf({}));
    expect(reportOf(fieldsWith({}, fields)).metrics["dissemination.delivered"]).toBe(1);
  });

  test.each(["crash", "pause"])("redraws only the updates of the nodes that a %s hits, from that moment on", (kind) => {
    const usual = publishersOf({});
    const drawn = publishersOf({}, { faults: [{ at: "3 s", [kind]: usual[0] }] });
    expect(drawn).not.toContain(usual[0]);
    expect(drawn).toEqual(usual.map((node) => (node === usual[0] ? expect.any(Number) : node)));
  });

  test("an update that is due before the start waits for its publisher", () => {
    for (const seed of [1, 2, 3])
      expect(publishersOf({ at: "0 s", every: undefined }, {}, seed)).toEqual(
        publishersOf({ every: undefined }, {}, seed),
      );
  });

  test("draws several distinct nodes of `of`, and none if all are down", () => {
    const item = { from: { random: 2, of: "3-4" }, every: undefined };
    expect(publishersOf(item).sort()).toEqual([3, 4]);
    expect(publishersOf(item, { faults: [{ at: "2 s", crash: "3-4" }] })).toEqual([]);
    expect(() => publishersOf({ from: { random: 3, of: "3-4" } })).toThrow("there are 2 nodes, found 3");
  });

  test("has the volume of one publisher", () => {
    const volumes = (from: unknown) => volumesOf(scenarioOf(fieldsWith({ from, phase: "random" })).workload);
    expect(volumes("random")).toEqual(volumes(1));
  });

  test("a group called random keeps its meaning", () => {
    const cluster = {
      groups: [
        { name: "other", nodes: 1 },
        { name: "random", nodes: 2 },
      ],
    };
    expect(publishersOf({ every: undefined }, { cluster })).toEqual([2, 3]);
  });
});
