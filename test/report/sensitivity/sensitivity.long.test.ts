import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { sumBy } from "../../../src/kernel/sum.ts";
import { attribute } from "../../../src/report/compare/attribution.ts";
import { type Change, type Comparison, compareRecords } from "../../../src/report/compare/comparison.ts";
import type { Recorded } from "../../../src/report/run/record.ts";
import { isRelease } from "../../tier.ts";
import { type ProgramChange, programChanges } from "./changes.ts";
import { Workshop } from "./program.ts";

/** Sixteen nodes with few connections each, so that there are distant ones. */
const scenario = `name: sensitivity
duration: 6 s
cluster: { nodes: 16, join: line, start: { ids: at-start, dialSelf: true, within: 0 s } }
protocol: { minPeers: 1, peersRoot: 10 }
network: { sites: { latency: 1 ms }, jitter: { kind: lognormal, sigma: 0.1 } }
workload: [{ use: { version: cockroach-2.1, rangeReplicas: 3 } }]
`;
const seeds = Array.from({ length: isRelease ? 100 : 10 }, (_, index) => index + 1);

const sampled = programChanges.filter((_, index) => isRelease || index % 6 === 0);

let workshop: Workshop;
let original: Recorded[];
/** The comparison of all seeds together, by the name of the change. */
const results = new Map<string, Comparison>();

beforeAll(async () => {
  workshop = new Workshop();
  original = (await workshop.program(null))(scenario, seeds);
});

afterAll(() => workshop.close(), 60_000);

describe(`with ${seeds.length} seeds each`, () => {
  it("an unchanged program is never reported as changed", async () => {
    const again = (await workshop.program(null))(scenario, seeds);
    expect(original.map((before, index) => compareRecords(before, again[index]!).verdict)).toEqual(
      seeds.map(() => "same"),
    );
  });

  it.each(sampled)("$name: is always detected, and attributed to the right area", async (change) => {
    const changed = (await workshop.program(change))(scenario, seeds);
    const single = original.map((before, index) => compareRecords(before, changed[index]!));
    const whole = compareRecords(together(original), together(changed));
    results.set(change.name, whole);
    expect(single.filter(({ verdict }) => verdict === "changed")).toHaveLength(seeds.length);
    expect(single.filter((comparison) => names(comparison, change))).toHaveLength(seeds.length);
    const moved = single.filter(({ changes }) => changes.some((found) => isAsExpected(found, change)));
    // What is in a message or around it shows with every seed; how a network grows has its ups and downs.
    if (change.area !== "overlay") expect(moved).toHaveLength(seeds.length);
    const metric = whole.changes.find((found) => isAsExpected(found, change))!;
    expect(metric.interval![0] * metric.interval![1]).toBeGreaterThan(0);
  });

  it("one byte more per info is one byte more for each info that was sent, with every seed", () => {
    const { changes } = results.get("one byte more in each info")!;
    const { pairs } = changes.find(({ metric }) => metric.name === "bytes.infos")!;
    const sent = original.map(({ runs: [run] }) =>
      sumBy(Object.entries(run!.metrics), ([name, count]) => (name.startsWith("infos.sent.") ? count! : 0)),
    );
    expect(pairs.map(({ before, after }) => after! - before!)).toEqual(sent);
  });
});

function isAsExpected({ metric, direction }: Change, expected: ProgramChange): boolean {
  return metric.name === expected.metric && direction === expected.direction;
}

/** Is the changed component the first of its area? */
function names(comparison: Comparison, { area, metric, components = [metric] }: ProgramChange): boolean {
  const [first] = attribute(comparison).find((found) => found.area === area)?.parts ?? [];
  return components.some((component) => first?.metric.name.startsWith(component));
}

function together(records: readonly Recorded[]): Recorded {
  return { ...records[0]!, runs: records.flatMap(({ runs }) => runs) };
}
