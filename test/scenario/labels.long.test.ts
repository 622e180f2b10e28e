import { readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { defineScenario, metricOf, simulate, simulateAll, tune } from "../../src/index.ts";
import type { Report } from "../../src/report/run/report.ts";
import { runScorecard } from "../../src/report/run/run-scorecard.ts";
import { metricTitle, rowLabel, rowsFor } from "../../src/report/scorecard/rows.ts";
import { writtenDefinition } from "../../src/scenario/definition.ts";
import { withOverrides } from "../../src/scenario/layers.ts";
import { kindIn } from "../../src/scenario/metrics/by-key.ts";
import { listedMetrics, metricByName } from "../../src/scenario/metrics/catalog.ts";
import { metricNamesOfList } from "../../src/scenario/metrics/named.ts";
import { metricNameOf, rowLabels } from "../../src/scenario/metrics/row-labels.ts";
import { labelOf } from "../../src/scenario/metrics/wording.ts";
import { completeStudy } from "../../src/scenario/parse.ts";
import { ScenarioError } from "../../src/scenario/scenario-error.ts";
import { withoutRateLimits, withTimeUntil } from "../../src/studies/explore/limits.ts";
import { folderWith, gossipsim } from "../cli/support.ts";
import { base, parse, refusal } from "./support.ts";

const kinds = {
  version: 2,
  name: "kinds",
  warmup: "2 s",
  duration: "30 s",
  cluster: { nodes: 4, overlay: "ring" },
  network: { sites: { names: ["eu", "us"], latency: "20 ms", within: "1 ms" }, pricePerGB: 0.02 },
  workload: [
    { key: "load:{node}", from: "all", every: "1 s", size: "32 B" },
    { key: "app.config", from: 1, at: "5 s", size: "1 KiB" },
    { key: "a", from: 2, at: "6 s", size: "8 B" },
  ],
} as const;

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

/** The resolved file, or its mistakes. */
function outcome(fields: object, ...overrides: string[]): unknown {
  try {
    return completeStudy(withOverrides(writtenDefinition({ ...kinds, ...fields }), overrides), () => "");
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return error.mistakes.map(({ problem }) => problem.replace(/^\S+: /, ""));
  }
}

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
        expect(outcome(fields)).toEqual([expect.stringContaining(`"${label}" is no metric; it follows from "steady`)]);
  });
});

test("the words of an added row name its metric, unless two metrics share them", () => {
  const misread = listedMetrics.flatMap(({ name }) => (metricNameOf(metricTitle(name)) === name ? [] : name));
  expect(misread.filter((name) => !/^(?:bytes|messages)\.re(?:quest|sponse)-/.test(name))).toEqual([
    "dissemination.published",
  ]);
  expect(metricNameOf("messages of kind request-first")).toBe("messages of kind request-first");
  expect(metricNameOf(labelOf(metricByName.get("bytes.perNode.mean")!))).toBe("bytes.perNode.mean");
});

test("a name wins over a label, and other texts stay", () => {
  for (const { name } of listedMetrics) expect(metricNameOf(name)).toBe(name);
  expect(metricNameOf(rowLabel("gauges.converged"))).toBe("gauges.converged");
  const charts = { figures: ["detection"], title: "delivered", labels: { background: "delivered" } };
  expect(outcome({ description: "delivered", charts })).toMatchObject({
    scenario: { description: "delivered" },
    charts,
  });
});

describe("in layers", () => {
  const file = `${base}workload: [{ key: "load:{node}", from: all, every: 1 s, size: 8 B }]\nexpect:\n`;
  const limits = (lines: string, ...overrides: string[]) =>
    parse(file + lines, { overrides }).expect.map(({ max, scope }) => [max! / 1e9, scope.keys]);

  test("either spelling overrides or removes the other", () => {
    const [byName, byLabel] = ["  dissemination.t99.p50: { max: 1 s }", "  median update: { max: 1 s }"];
    expect(limits(byName, "expect.median update.max=2s")).toEqual([[2, null]]);
    expect(limits(byName, "expect={ update time: { max: 2 s } }")).toEqual([[2, null]]);
    expect(limits(byLabel, "expect.dissemination.t99.p50.max=2s")).toEqual([[2, null]]);
    expect(limits(byName, "expect.median update=")).toEqual([]);
    const files = { "scenarios/below.yaml": file + byName };
    expect(parse("extends: below.yaml\nexpect: { median update: { max: 3 s } }", { files }).expect).toMatchObject([
      { max: 3e9 },
    ]);
  });

  test("each kind of key is a limit of its own", () => {
    const lines = "  median update: { max: 1 s }\n  median update, load:*: { max: 2 s }";
    expect(limits(lines, "expect.median update, load:*.max=3s", "expect.median update.max=4s")).toEqual([
      [4, null],
      [3, "load:*"],
    ]);
  });

  test("--set styles a figure by its label", () => {
    expect(outcome({ charts: { figures: ["start-up"] } }, "charts.figures.start-up.x.max=9")).toMatchObject({
      charts: { figures: { "membership.time": { x: { max: 9 } } } },
    });
  });

  test.for([
    ["  median update: { max: 1 s }\n  dissemination.t99.p50: { max: 2 s }", /:13:26: .*p50 is expected twice over/],
    ["  median update, load:*: { max: 1 s }\n  update time: { max: 2 s, keys: load:* }", /:13:\d+: .*expected twice/],
    ["  gauge: { a: { time: { max: 1 s } } }\n  a converged: { max: 2 s }", /:13:16: .*a.time is expected twice/],
    ["  median update, load:*: { max: 1 s, keys: x }", /:12:38: expect: the label selects "load:\*" already/],
    ["  median updat: { max: 1 s }", /:12:3: expect: .*"median updat"; did you mean "median update"\?$/],
    ["  medain update, load:*: { max: 1 s }", /:12:3: .*did you mean "median update, load:\*"\?$/],
    ["  deliverd: { min: 99 % }", /:12:3: .*did you mean "delivered"\?$/],
    ["  {}\nscorecard: [bytes per updat]", /:13:13: .*did you mean "bytes per update"\?$/],
    ['  {}\nscorecard: "median update, load:*"', /:13:12: .*is a row for one kind of key/],
    ["  {}\nbaseline: { tolerance: { payload: 1 %, bytes.total: 2 % } }", /:13:40: .*bytes.total is named twice$/],
  ] as const)("%j is refused", ([lines, message]) => {
    expect(refusal(file + lines)).toMatch(message);
  });
});

test("explore knows a labelled limit for what it is", () => {
  const tree = (limits: object) => writtenDefinition({ ...kinds, expect: limits });
  const resolved = (written: ReturnType<typeof tree>) => completeStudy(written, () => "").scenario;
  expect(resolved(withoutRateLimits(tree({ background: { max: "1 KiB/s" } }))).expect).toEqual([]);
  const budget = tree({ "bytes per update, load:*": { max: "1 KiB" } });
  expect(resolved(withTimeUntil(budget, resolved(budget), 60e9)).expect[0]?.scope.to).toBe(30e9);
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
