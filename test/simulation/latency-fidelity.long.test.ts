import { describe, expect, test } from "vitest";
import recordings from "../../scenarios/reference-latency/recordings.json" with { type: "json" };
import { scenarioOf } from "../../scripts/fidelity/latency/cases.mjs";
import { compared, summary } from "../../scripts/fidelity/latency/compare.mjs";
import { faultRun } from "../../scripts/fidelity/latency/fault-run.mjs";
import { joinRun, sameEvents } from "../../scripts/fidelity/latency/join-run.mjs";
import { load } from "../../scripts/fidelity/latency/load.mjs";
import { joinOnly, wholeRun } from "../../scripts/fidelity/latency/whole-run.mjs";

/*
 * The small version of docs/fidelity.md: fewer clusters and seeds. Nothing here depends on how long anything takes.
 */

const seeds = 20;

describe.each([
  // What is asked of the median and mean error of all metrics.
  { id: "in-phase-3", median: 0.01, mean: 0.02 },
  { id: "staggered-9", median: 0.01, mean: 0.05 },
  { id: "in-phase-9", median: 0.02, mean: 0.05 },
  { id: "no-wait-9", median: 0.02, mean: 0.05 },
  { id: "in-phase-9-dilated", median: 0.005, mean: 0.04 },
])("$id", ({ id, median, mean }) => {
  const scenario = load(id);
  const runs = Array.from({ length: seeds }, (_, index) => wholeRun(scenario, index + 1));
  const { rows } = compared({ id }, recordings, runs);

  test("the medians are close to the recorded ones", () => {
    const { metrics, ...off } = summary(rows);
    expect(metrics).toBeGreaterThan(40);
    expect(off.median).toBeLessThanOrEqual(median);
    expect(off.mean).toBeLessThanOrEqual(mean);
  });

  test("joining takes as long as recorded, within 5 %", () => {
    const joining = rows.find(({ name }) => name.startsWith("joining: until all nodes"));
    expect(Math.abs(joining!.off!)).toBeLessThanOrEqual(0.05);
  });
});

/** Nodes that start one after the other, and so do not wait for each other's processors. */
test.each(["", "no-wait-", "no-markers-", "before-ratchet-", "after-ratchet-"])(
  "joins with the options %j are as recorded",
  (variant) => {
    const id = `${variant}staggered-9-dilated`;
    const { file, set } = scenarioOf(id);
    const scenario = load(file, set);
    const runs = Array.from({ length: 50 }, (_, index) => joinOnly(scenario, index + 1));
    const off = summary(compared({ id }, recordings, runs).rows);
    expect(off.median).toBeLessThanOrEqual(0.005);
    expect(off.mean).toBeLessThanOrEqual(0.02);
  },
);

/** Recorded with so much time that hardly anything waited for a core. */
test.each(["in-phase-16-slowest", "staggered-27-slowest"])(
  "on average, larger clusters join as recorded within 5 %: %s",
  (id) => {
    const { file, set, endsWhenJoined } = scenarioOf(id);
    const scenario = load(file, set);
    const runs = Array.from({ length: 60 }, (_, index) => joinOnly(scenario, index + 1, { endsWhenJoined }));
    const recorded = recordings.runs.filter(({ setup }) => setup === id);
    const mean = (all: readonly { joining: unknown }[], name: string) =>
      all.reduce((sum, { joining }) => sum + (joining as Record<string, number>)[name]!, 0) / all.length;
    for (const name of ["milliseconds", "messages", "bytes", "infos", "refused", "edges"])
      expect(Math.abs(mean(runs, name) / mean(recorded, name) - 1), name).toBeLessThan(0.05);
  },
);

test("nine nodes that start at the recorded moments dial, accept and refuse as recorded, within 1.5 ms", () => {
  const { events } = recordings.join;
  const same = Array.from({ length: 60 }, (_, index) =>
    joinRun((set: string[]) => load("staggered-9", set), recordings.join, index + 1),
  ).find((run) => sameEvents(events, run) === events.length);
  expect(same).toBeDefined();
  for (const [index, [time]] of events.entries()) expect(Math.abs(same![index]![0] - Number(time))).toBeLessThan(1.5);
});

test("a silent machine is noticed when it was in the recordings, within 0.2 %", () => {
  for (const { id, at, noticed } of recordings.faults) {
    if (id !== "silent-3") continue;
    const run = faultRun((set: string[]) => load("in-phase-3", set), { kind: "powerOff", at: at!, downFor: null }, 1);
    expect(Math.abs(run.noticed! / noticed - 1)).toBeLessThan(0.002);
  }
});
