import { expect, test } from "vitest";
import { sideBySide } from "../../../src/report/compare/sides.ts";
import { scorecardBlock } from "../../../src/report/html/scorecard-table.ts";
import { runScorecard } from "../../../src/report/run/run-scorecard.ts";
import { scorecardLines, scorecardMarkdown, shownRows } from "../../../src/report/scorecard/layout.ts";
import { isRepeated } from "../../../src/report/scorecard/repeated.ts";
import { reportOf } from "../../measure/support.ts";
import fc, { cases } from "../../property.ts";
import { busiest, cardOf, healthy, median, tail, times, wire } from "./commands.ts";

const metricsIn = (card) => shownRows(card).map(({ metric }) => metric);
const timesIn = (card) => shownRows(card).flatMap(({ section, label }) => (section === "time" ? label : []));

const scenarios = fc.record({
  nodes: fc.integer({ min: 4, max: 7 }),
  overlay: fc.constantFrom(undefined, "ring", "star"),
  names: fc.constantFrom(["eu"], ["eu", "us"]),
  pricePerGB: fc.constantFrom(undefined, 0.02),
  workload: fc.subarray([
    { key: "config", from: 1, size: "200 B" },
    { key: "load:{node}", from: "all", every: "5 s", size: "16 B" },
    { key: "event:{seq}", from: 2, every: "4 s", size: "16 B" },
    { key: "clock", from: 1, every: "1 s", size: "8 B" },
  ]),
  faults: fc.subarray([
    { at: "8 s", crash: 3, restart: "12 s" },
    { at: "9 s", partition: [[1, 2], [4]], for: "3 s" },
    { at: "10 s", pause: 4, for: "8 s" },
  ]),
});

/** With memberlist, one node can miss node 3's return until a push/pull after the run, although no update is lost. */
const missedReturn = {
  nodes: 6,
  overlay: "star",
  names: ["eu", "us"],
  workload: [{ key: "config", from: 1, size: "200 B" }],
  faults: [
    { at: "8 s", crash: 3, restart: "12 s" },
    { at: "10 s", pause: 4, for: "8 s" },
  ],
};

test.for([
  { preset: "cockroach-25.4" },
  { preset: "gossipsim" },
  { preset: "memberlist-lan" },
  { module: "push-pull.mjs" },
])("a healthy run of %j has at most ten rows, in three groups", { tags: "slow" }, (protocol) => {
  const property = fc.property(scenarios, ({ nodes, overlay, names, pricePerGB, workload, faults }) => {
    const network = { sites: { names, latency: "10 ms" }, pricePerGB };
    const cluster = { nodes, overlay };
    const report = reportOf({ version: 2, duration: "45 s", protocol, cluster, network, workload, faults });
    const { metrics } = report;
    fc.pre(metrics["dissemination.delivered"] === 1 && metrics.connected === 1);
    const card = runScorecard(report);
    const rows = shownRows(card);
    // Incomplete membership is a failure, so it must be shown, and comes on top of the ten rows.
    const failures = (metrics["membership.share"] ?? 1) < 1 ? ["membership.share"] : [];
    const ordinaryRows = (some) => metricsIn(some).filter((metric) => !failures.includes(metric)).length;
    expect(metricsIn(card)).toEqual(expect.arrayContaining(failures));
    expect(ordinaryRows(card), scorecardLines(card, 100).join("\n")).toBeLessThanOrEqual(10);
    expect(rows.map(({ section }) => section).join(" ")).toMatch(/^(delivery )+(time )+(traffic ?)+$/);
    const [name, id] =
      metrics["workload.recurs"] === 0
        ? ["bytes.busiestNodeWirePerUpdate", "bytes.busiestNodeOfUpdates"]
        : [busiest, "bytes.busiestNode"];
    expect(rows.find(({ metric }) => metric === name).cells[0].text).toContain(`node ${metrics[id]}:`);
    if (metrics["bytes.wirePerUpdate"] != null) expect(metricsIn(card).join()).toContain("bytes.wirePerUpdate");
    // Bytes per update show what copies cost, so these give way in a full table.
    if (metrics["overlay.cutOff"] != null)
      expect(metricsIn(card)).toEqual(
        expect.arrayContaining(["overlay.cutOff", ...(rows.length < 10 ? ["infos.copies"] : [])]),
      );
    const slowest = (some) =>
      Math.max(...some.map(({ metric, cells }) => (metric?.startsWith("dissemination.t99") ? cells[0].value : 0)));
    expect(slowest(rows)).toBe(slowest(card.rows));
    const twice = sideBySide(["a", "b"].map((name) => ({ name, report })));
    expect(ordinaryRows(twice.scorecard)).toBeLessThanOrEqual(10);
  });
  fc.assert(property, { examples: [[missedReturn]], numRuns: cases(100) + 1 });
});

const crowded = {
  ...healthy,
  ...{ "overlay.cutOff": 2, "infos.copies": 2, "bytes.crossSiteWireRate": 1e3, "bytes.wireRate": 1e4 },
  ...{ "warmup.wire": 1e4, "detection.connections.max": 1e9, "dissemination.t99.mean": 2e8 },
};
const doubled = (names) =>
  cardOf({
    a: times(6, crowded),
    b: times(6, { ...crowded, ...Object.fromEntries(names.map((name) => [name, 2 * crowded[name]])) }),
  });

test("a full table makes room for every row that differs", () => {
  const names = [median, tail, wire, busiest, "catchUp.max", "detection.dead.max", "detection.connections.max"];
  const more = ["membership.time", "warmup.wire", "steady.wirePerSecond"];
  expect(metricsIn(doubled([]))).toHaveLength(10);
  fc.assert(
    fc.property(fc.subarray([...names, ...more]), (changed) => {
      // The total is shown as its rate.
      const rows = changed.map((name) => (name === wire ? "bytes.wireRate" : name));
      expect(metricsIn(doubled(changed))).toEqual(expect.arrayContaining(rows));
    }),
  );
});

test("the payload is shown where only it tells that the traffic differs", () => {
  expect(metricsIn(doubled([median, "bytes.total"]))).toContain("bytes.total");
  expect(metricsIn(doubled([wire, "bytes.wireRate", "bytes.total"]))).not.toContain("bytes.total");
});

test("failures come on top of the ten rows", () => {
  const broken = times(1, { ...crowded, connected: 0, "app.errors": 1 });
  const shown = metricsIn(cardOf({ a: broken, b: broken }));
  // The row that says which side is broken is no metric.
  expect(shown.toSorted()).toEqual([...metricsIn(doubled([])), "connected", "app.errors", null].sort());
});

test("a single update has one time, in the table and in the sentence", () => {
  const side = (time) => times(6, { "workload.updates": 1, [median]: time, [tail]: time });
  const card = cardOf({ a: side(1e8), b: side(3e8) });
  expect(timesIn(card)).toEqual(["update time", "catch-up", "detection"]);
  expect(card.sentences[0]).toContain('a is better than b in "update time",');
});

test("late deliveries are a detail, under one name for any deadline", () => {
  const report = reportOf({ duration: "3 s", cluster: { nodes: 2 }, measure: { deadline: "700 ms" } });
  for (const { rows } of [runScorecard(report), sideBySide(["a", "b"].map((name) => ({ name, report }))).scorecard])
    expect(rows).toContainEqual(expect.objectContaining({ label: "later than the deadline", isDetail: true }));
});

test.each([2, 12])("each format names the groups of %i sides", (count) => {
  const card = cardOf(Object.fromEntries(times(count).map((_, index) => [`side-${index}`, times(1)])));
  for (const text of [scorecardLines(card, 100), scorecardMarkdown(card), scorecardBlock(card)])
    expect(JSON.stringify(text)).toMatch(/\bdelivery\b.*\btime\b.*\btraffic\b/);
});

test("a wide table folds between its groups", () => {
  const card = cardOf(Object.fromEntries(times(12).map((_, index) => [`a rather long name ${index}`, times(1)])));
  expect(scorecardLines(card, 90).join("\n")).toMatch(/time:\n(?:.+\n)+\n +traffic:\n/);
});

test.each([
  [[100, 100], true],
  [[100, 109], true],
  [[100, 111], false],
  [[90, 100], false],
])("the steady rates %j only repeat a rate of 100 on both sides: %s", (rates, expected) => {
  const row = { metric: "steady.wirePerSecond", repeats: "bytes.wireRate" };
  const sides = rates.map((rate) => ({ runs: [{ metrics: { [row.metric]: rate, [row.repeats]: 100 } }] }));
  expect(isRepeated(row, sides)).toBe(expected);
});
