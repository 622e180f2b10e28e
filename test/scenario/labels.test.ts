import { describe, expect, test } from "vitest";
import { metricTitle, rowLabel } from "../../src/report/scorecard/rows.ts";
import { writtenDefinition } from "../../src/scenario/definition.ts";
import { listedMetrics, metricByName } from "../../src/scenario/metrics/catalog.ts";
import { metricNameOf } from "../../src/scenario/metrics/row-labels.ts";
import { labelOf } from "../../src/scenario/metrics/wording.ts";
import { completeStudy } from "../../src/scenario/parse.ts";
import { withoutRateLimits, withTimeUntil } from "../../src/tools/explore/search/limits.ts";
import { kinds, outcome } from "./labels.ts";
import { base, parse, refusal } from "./support.ts";

test.for([
  ["bytes per update", "bytes.wirePerUpdate"],
  ["background", "bytes.backgroundWireRate"],
  ["update time, app.config", "dissemination.t99.p50.app.config"],
  ["slow update (p99), a at start-up", "dissemination.t99.p99.a"],
  ["median update, partly at start-up", "dissemination.t99.p50"],
  ["mean-load converged", "gauge.mean-load.time"],
  [metricTitle("dissemination.t80.max"), "dissemination.t80.max"],
])("%j names %s", ([label, name]) => {
  expect(metricNameOf(label)).toBe(name);
});

test.for(["scorecard", "baseline.metrics", "sweep.metrics", "tune.minimize", "explore.metric", "charts.figures"])(
  "%s takes a label",
  (field) => {
    const fields = { baseline: { threshold: "5 %" }, sweep: { "cluster.nodes": [4, 5] } };
    const [byLabel, byName] = ["wire bytes", "bytes.wire"].map((metric) =>
      outcome(fields, field === "explore.metric" ? `${field}=${metric}` : `${field}=[${metric}]`),
    );
    expect(byName).toHaveProperty("scenario");
    expect(byLabel).toEqual(byName);
  },
);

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
