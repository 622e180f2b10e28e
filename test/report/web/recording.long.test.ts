import { describe, expect, test } from "vitest";
import { sum, sumBy } from "../../../src/kernel/sum.ts";
import { second } from "../../../src/kernel/time.ts";
import { ArrivalLog } from "../../../src/measure/recording/arrival-log.ts";
import { packColumns, unpackColumns } from "../../../src/measure/recording/columns.ts";
import { keyClassesOf } from "../../../src/measure/updates/measured-keys.ts";
import { firstDifferenceTime } from "../../../src/report/web/first-difference.ts";
import { linksAt } from "../../../src/report/web/link-phases.ts";
import fc from "../../property.ts";
import { measure, run } from "../../running.ts";
import { recordedRun, smallScenario } from "./support.ts";

const { scenario, bytes, model, fingerprint, measurements } = recordedRun();
const nodes = [1, 2, 3, 4, 5, 6];

describe("columns", () => {
  test("survive a round trip", async () => {
    const value = fc.integer({ min: -(2 ** 50), max: 2 ** 50 });
    await fc.assert(
      fc.property(fc.string(), fc.array(value), fc.array(value), (text, a, b) => {
        const { header, columns } = unpackColumns(packColumns({ text }, { a, b }));
        expect(header).toEqual({ text });
        expect([[...(columns.a ?? [])], [...(columns.b ?? [])]]).toEqual([a.map((n) => n + 0), b.map((n) => n + 0)]);
      }),
      { seed: 1, numRuns: 50 },
    );
  });
});

describe("a recording", () => {
  test("does not affect the run, and is the same each time", () => {
    const alone = measure(scenario);
    run(scenario, { seed: 1, probes: alone.probes });
    expect(fingerprint).toBe(alone.fingerprint());
    expect(recordedRun().bytes).toEqual(bytes);
  });

  test("has the same bytes as the report, per node and in total", () => {
    const { total, sentPerNode, byKind } = measurements.bytes;
    const sentBy = (node: number) => sum(model.column("sentBytes").filter((_, place) => place % 6 === node - 1));
    expect(sum(model.totalByFrame)).toBe(total);
    expect(nodes.map(sentBy)).toEqual(sentPerNode);
    expect(sum(model.column("pairMessages"))).toBe(sumBy(Object.values(byKind), ({ messages }) => messages));
  });

  test("knows when membership was complete, lost and regained", () => {
    const known = (time: number) => sumBy(nodes, (node) => model.knownBy(node, time));
    const { time, changes } = measurements.membership;
    expect(time).not.toBeNull();
    expect([known((time ?? 0) - 1) < 36, known(time ?? 0)]).toEqual([true, 36]);
    expect(changes.length).toBeGreaterThan(0);
    expect(known(model.header.endTime)).toBe(36);
  });

  test("has the overlay of the report at the end", () => {
    const open = linksAt(model, model.header.endTime, 0).get("open") ?? [];
    const edges = open
      .map(({ client, server }) => [client, server])
      .sort((a, b) => (a[0] ?? 0) - (b[0] ?? 0) || (a[1] ?? 0) - (b[1] ?? 0));
    expect(edges).toEqual(measurements.connections.overlay.edges);
  });

  test("shows which links a partition cuts, and which nodes are down", () => {
    const cut = (time: number) => linksAt(model, time, 0).get("cut")?.length ?? 0;
    expect([cut(2.9 * second), cut(3.1 * second) > 0, cut(4.1 * second)]).toEqual([0, true, 0]);
    expect([4.4, 4.6, 5.1].map((time) => model.stateOf(3, time * second))).toEqual(["up", "down", "up"]);
  });

  test("has the path of each version from its origin to all nodes", () => {
    const version = model.versionAt("hello:1", 2.5 * second);
    const arrivals = version === null ? [] : model.arrivalsOf(version);
    const before = arrivals.filter(({ time }) => time < 3 * second);
    expect(arrivals[0]).toEqual({ node: 1, from: 0, time: 2 * second });
    expect(before.map(({ node }) => node).sort()).toEqual(nodes);
    for (const { from, time } of before.slice(1)) {
      const source = before.find(({ node }) => node === from);
      expect(source?.time ?? Number.POSITIVE_INFINITY).toBeLessThan(time);
    }
    const group = measurements.dissemination.byKey.find(({ key }) => key === "hello");
    expect(Math.abs((before.at(-1)?.time ?? 0) - 2 * second - (group?.t99.max ?? 0))).toBeLessThan(1000);
  });

  test("shows where two runs diverge", () => {
    const later = recordedRun(smallScenario.replace("at: 2 s, size: 100 B", "at: 2 s, size: 900 B")).model;
    expect(firstDifferenceTime(model, model)).toBeNull();
    const first = firstDifferenceTime(model, later) ?? 0;
    expect(first).toBeGreaterThanOrEqual(2 * second);
    expect(first).toBeLessThan(2.1 * second);
  });

  test("keeps complete versions, evenly spread, if there are too many arrivals", () => {
    const arrivals = new ArrivalLog(200, { ...keyClassesOf(scenario), versions: 0, prefixes: 20 });
    run(scenario, { seed: 1, probes: [{ stored: (time, node, info) => arrivals.stored(time, node, info) }] });
    const { versionArrivals, versionOrigin, arrivalNode } = arrivals.columns();
    const { versions, keys } = arrivals.thinned;
    expect(versions * keys).toBeGreaterThan(1);
    expect(arrivalNode.length).toBeLessThanOrEqual(200);
    let first = 0;
    for (const [version, count] of versionArrivals.entries()) {
      expect(arrivalNode[first]).toBe(versionOrigin[version]);
      first += count;
    }
    expect(first).toBe(arrivalNode.length);
  });
});

test("thinning spares the updates of a measured key", () => {
  const often = smallScenario.replace(
    '"hello:1", from: 1, at: 2 s',
    '"hello:{node}", from: all, at: 2.1 s, every: 1 s',
  );
  const { scenario } = recordedRun(`${often}measure: { keys: ["hello:2"] }\n`);
  const keptWith = (versions: number) => {
    const arrivals = new ArrivalLog(150, { ...keyClassesOf(scenario), versions, prefixes: 20 });
    run(scenario, { seed: 1, probes: [{ stored: (time, node, info) => arrivals.stored(time, node, info) }] });
    const { keys, versionKey } = arrivals.columns();
    return versionKey.filter((key) => keys[key] === "hello:2").length;
  };
  expect([0, 4].map(keptWith)).toEqual([0, 4]);
});
