import { readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { defineScenario, metricOf, simulate, simulateAll, tune } from "../../src/index.ts";
import type { Report } from "../../src/report/run/report.ts";
import { runScorecard } from "../../src/report/run/summary/run-scorecard.ts";
import { rowsFor } from "../../src/report/scorecard/rows.ts";
import { kindIn } from "../../src/scenario/metrics/by-key.ts";
import { metricByName } from "../../src/scenario/metrics/catalog.ts";
import { metricNamesOfList } from "../../src/scenario/metrics/named.ts";
import { rowLabels } from "../../src/scenario/metrics/row-labels.ts";
import { folderWith, gossipsim } from "../cli/support.ts";
import { kinds, outcome } from "./labels.ts";

const shown = [
  kinds,
  { ...kinds, workload: [kinds.workload[1]] },
  { ...kinds, protocol: { preset: "memberlist-lan" }, cluster: { nodes: 4 }, faults: [{ crash: 4, at: "6 s" }] },
];

/** What the tables print, with the metric of each row. */
const printed = new Map<string, string>();
const notMetrics = new Set<string>();

beforeAll(async () => {
  for (const scenario of shown) {
    const report = (await simulateAll(defineScenario(scenario as never), { jobs: 1 })) as unknown as Report;
    for (const { label, metric } of runScorecard(report).rows)
      if (metric === label || metric === null) notMetrics.add(label);
      else printed.set(label, metric);
  }
  // Gauges and updates at start-up come from users' code, and "partly" from sides that differ.
  const runs = [5, 0].map((early) => ({
    metrics: {
      "gauge.mean-load.time": 1,
      "workload.kinds": 2,
      "workload.updates": 5,
      "workload.updates.a": 1,
      "warmup.updates": early,
      "warmup.updates.a": 1,
      ...Object.fromEntries(["", ".a", ".b"].map((kind) => [`dissemination.t99.p50${kind}`, 1])),
    },
  }));
  for (const { label, metric } of [...rowsFor(runs), ...rowsFor(runs.slice(0, 1))]) printed.set(label, metric);
  for (const [metric, label] of rowLabels) printed.set(label, metric);
}, 120_000);

function limitOn(name: string): string | number {
  const { unit } = metricByName.get(kindIn(name)?.metric ?? name)!;
  return { ns: "1 s", B: "1 KiB", "B/s": "1 KiB/s", share: "50 %", ratio: 2, count: 2 }[unit];
}

describe("every label of a scorecard", () => {
  test("includes the composed ones", () => {
    expect([...printed.keys()]).toEqual(
      expect.arrayContaining([
        "update time",
        "median update, load:*",
        "update time, app.config",
        "median update, a at start-up",
        "median update, partly at start-up",
        "mean-load converged",
        "later than the deadline",
      ]),
    );
  });

  test("limits its metric in expect, as a key and with --set", () => {
    let accepted = 0;
    for (const [label, name] of printed) {
      const [kind, max] = [kindIn(name), limitOn(name)];
      const byName = outcome({ expect: { [kind?.metric ?? name]: { max, keys: kind?.pattern } } });
      expect(JSON.stringify(outcome({ expect: { [label]: { max } } })), label).toBe(JSON.stringify(byName));
      expect(outcome({}, `expect.${label}.max=${max}`), label).toEqual(byName);
      if (!Array.isArray(byName)) accepted++;
    }
    expect(accepted).toBeGreaterThan(0.7 * printed.size);
  });

  test.for<[string, (metric: string) => object]>([
    ["scorecard", (metric) => ({ scorecard: metric })],
    ["baseline.metrics", (metric) => ({ baseline: { threshold: "5 %", metrics: [metric] } })],
    ["baseline.tolerance", (metric) => ({ baseline: { tolerance: { [metric]: "5 %" } } })],
    ["sweep.metrics", (metric) => ({ sweep: { "cluster.nodes": [4, 5], metrics: [metric] } })],
    ["tune.minimize", (metric) => ({ tune: { minimize: metric } })],
    ["tune.maximize", (metric) => ({ tune: { maximize: [metric] } })],
    ["explore.metric", (metric) => ({ explore: { metric } })],
    ["charts", (metric) => ({ charts: { figures: [metric], titles: { [metric]: "delivered" } } })],
  ])("does what its name does in %s", ([place, fields]) => {
    for (const [label, name] of printed) {
      // A figure has this name already.
      if (place === "charts" && label === "detection") continue;
      expect(outcome(fields(label)), label).toEqual(outcome(fields(name)));
    }
  });

  test("does so in options and in metricOf", async () => {
    const [folder, run] = [folderWith(), simulate(defineScenario(kinds))];
    const valueOrError = (metric: string) => {
      try {
        return metricOf(run, metric as never);
      } catch (error) {
        return error;
      }
    };
    for (const [label, name] of printed) {
      expect(metricNamesOfList(`hops.max,${label},${label}`)).toEqual(["hops.max", name, name]);
      expect(valueOrError(label)).toEqual(valueOrError(name));
      const [one, other] = await Promise.all(
        [label, name].map((metric) => gossipsim(folder, ["explain", "absent.yaml", "--metric", metric])),
      );
      expect(one).toEqual(other);
    }
  });

  test("that is no metric says so", () => {
    expect([...notMetrics]).toEqual(["across sites a month", "monthly bill"]);
    for (const label of [...notMetrics, "monthly bill, with faults"])
      for (const fields of [{ expect: { [label]: { max: 1 } } }, { scorecard: label }, { tune: { minimize: label } }])
        expect(outcome(fields)).toEqual([
          expect.stringContaining(`"${label}" is no metric; it follows from "across sites, steady`),
        ]);
  });
});

test("labels and names give the same report, baseline and comparison", { timeout: 120_000 }, async () => {
  const results = [];
  for (const [time, bytes, hops] of [
    ["slow update (p99)", "bytes per update", "hops at arrival, max"],
    ["dissemination.t99.p99", "bytes.wirePerUpdate", "hops.max"],
  ] as const) {
    const limits = { [bytes]: { max: "1 MiB" }, [time]: { max: "1 s" } };
    const baseline = { threshold: "5 %", metrics: [bytes] };
    const folder = folderWith({ "a.yaml": JSON.stringify({ ...kinds, seeds: 3, expect: limits, baseline }) });
    const run = await gossipsim(folder, ["run", "a.yaml", "--json", "--no-charts"]);
    const check = await gossipsim(folder, ["check", "a.yaml", "--update"]);
    const sides = ["a.yaml", "--vary", "cluster.overlay=ring,star", "--metric", `${hops},${time}`];
    const compare = await gossipsim(folder, ["compare", ...sides, "--no-charts"]);
    expect([run.code, check.code, compare.code], run.err + check.err + compare.err).toEqual([0, 0, 0]);
    expect(compare.out).toContain("hops at arrival, max");
    results.push([run.out, readFileSync(join(folder, "reports/baselines/kinds.yaml"), "utf8"), compare.out]);
  }
  expect(results[0]).toEqual(results[1]);
});

test("tune takes labels, as a command and as a function", async () => {
  const folder = folderWith({ "a.yaml": JSON.stringify(kinds) });
  const message = "more of dissemination.delivered is better";
  expect((await gossipsim(folder, ["tune", "a.yaml", "--minimize", "start-up, delivered"])).err).toContain(message);
  await expect(tune(join(folder, "a.yaml"), { minimize: "delivered" })).rejects.toThrow(message);
});

test.for(["steady", "before", "update time (p75)"])(
  "%j, which is part of a label, is told to be quoted whole",
  (part) => {
    expect(outcome({ expect: { [part]: { max: "1 s" } } })).toEqual([expect.stringContaining("in quotes")]);
  },
);
