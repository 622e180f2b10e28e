import { describe, expect, it } from "vitest";
import { metricValues } from "../../../src/measure/metrics/metric-values.ts";
import { keyMetrics } from "../../../src/report/run/key-metrics.ts";
import { buildReport, serializeReport } from "../../../src/report/run/report.ts";
import { metricByName, metrics } from "../../../src/scenario/metrics/catalog.ts";
import { madeReport, madeReports } from "../made-reports.ts";
import { makeMeasurements, makeScenario, runWith } from "../make-measurements.ts";

describe("metrics", () => {
  it("are the same for every run, without duplicates", { tags: "slow" }, () => {
    const list: string[] = metrics.map(({ name }) => name);
    expect(new Set(list).size).toBe(list.length);
    expect([...keyMetrics].filter((name) => !metricByName.has(name))).toEqual([]);
    for (const name of Object.keys(madeReports)) {
      for (const run of madeReport(name).runs) expect(Object.keys(run.metrics)).toEqual(list);
    }
  });

  it("are taken from the measurements", () => {
    const m = makeMeasurements();
    const values = metricValues(m);
    expect(values["membership.time"]).toBe(m.membership.time);
    expect(values["bytes.infos"]).toBe(m.bytes.byComponent.infos);
    expect(values["bytes.request-delta"]).toBe(m.bytes.byKind["request-delta"].bytes);
    expect(values["coldStart.bytesPerNode"]).toBe(m.bytes.coldStart!.perNode);
    expect(values["hops.max"]).toBe(5);
    expect(values["hops.mean"]).toBeCloseTo((9000 + 28_000 + 21_000 + 3600 + 5) / 30_901, 10);
  });
});

describe("report.json", () => {
  it.each(Object.keys(madeReports))("is the same to the byte each time, and JSON: %s", (name) => {
    const text = serializeReport(madeReport(name));
    expect(serializeReport(madeReport(name))).toBe(text);
    const parsed = JSON.parse(text);
    expect(parsed.format).toBe("gossipsim-report/10");
    expect(parsed.runs[0].metrics["bytes.total"]).toBe(parsed.runs[0].measurements.bytes.total);
    expect(text.endsWith("}\n")).toBe(true);
  });

  it("has the complete scenario, with long arrays summarized", () => {
    const { scenario } = JSON.parse(serializeReport(madeReport("regions")));
    expect(scenario.cluster.nodes).toBe(195);
    const places: { site: string; nodes: number[] }[] = scenario.cluster.places;
    expect(places.map(({ site }) => site)).toEqual(["eu-de", "us-east", "jp-tok"]);
    expect(places.flatMap(({ nodes }) => nodes).sort((a, b) => a - b)).toEqual(
      Array.from({ length: 195 }, (_, index) => index + 1),
    );
    expect(scenario.network.latency.rows[0]).toEqual([250_000, 45_000_000, 120_000_000]);
    expect(scenario.network.host).toEqual({ up: 1_000_000_000, down: "unlimited" });
    expect(scenario.protocol.clientsInterval).toBe("off");
    expect(scenario.faults[0].for).toBe("never");
  });

  it("summarizes a large latency matrix, and distinguishes different ones", () => {
    const sites = Array.from({ length: 100 }, (_, index) => `site-${index}`);
    const latency = sites.flatMap((_, from) => sites.map((_, to) => 1000 * (from + to)));
    const build = (matrix: number[]) => {
      const scenario = makeScenario();
      const network = { ...scenario.network, sites, latency: matrix };
      return buildReport({ ...scenario, network }, [runWith(makeMeasurements())]).scenario.network.latency;
    };
    const summary = build(latency);
    expect(summary).toMatchObject({ kind: "summary", values: { count: 10_000, min: 0, max: 198_000 } });
    expect(build(latency.with(17, 1))).not.toEqual(summary);
  });

  it("requires a run", () => {
    expect(() => buildReport(makeScenario(), [])).toThrow(RangeError);
  });
});

it("an application's unhandled errors in any seed violate a verdict, which names the first and the worst seed", () => {
  const runs = [0, 2, 5].map((count, index) => {
    const measurements = makeMeasurements({ appErrors: { count, first: count ? [{ text: "boom" }] : [] } });
    return runWith(measurements, index + 1);
  });
  const finding = "boom (2 unhandled errors in seed 2; 2 of 3 seeds affected)";
  const bounds = [{ met: false, value: 5, worstSeed: 3 }];
  expect(buildReport(makeScenario(), runs).verdicts).toMatchObject([{ met: false, finding, bounds }]);
  expect(buildReport(makeScenario(), runs.slice(0, 1)).verdicts).toEqual([]);
});

describe("replications", () => {
  const replication = (name: string) =>
    madeReport("several-seeds").replications.find((candidate) => candidate.name === name)!;

  it("exist only for several seeds", () => {
    expect(madeReport("ten-nodes").replications).toEqual([]);
    expect(madeReport("several-seeds").replications).toHaveLength(metrics.length);
  });

  it("omit seeds without a value, and name them", () => {
    const { over, missing } = replication("membership.time");
    expect(missing).toEqual([5]);
    expect(over).toMatchObject({ count: 4, mean: 825e6, median: 850e6, worst: { seed: 4, value: 900e6 } });
  });

  it("take the lowest value as the worst where less is worse", () => {
    expect(replication("membership.share").over!.worst).toEqual({ seed: 5, value: 0.5 });
  });
});
