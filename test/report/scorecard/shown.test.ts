import { expect, test } from "vitest";
import { htmlOf, markdownOf } from "../../../src/report/blocks/blocks.ts";
import { scorecardBlocks } from "../../../src/report/blocks/scorecard.ts";
import { sideBySide } from "../../../src/report/compare/sides.ts";
import { runScorecard } from "../../../src/report/run/summary/run-scorecard.ts";
import { scorecardLines, shownRows } from "../../../src/report/scorecard/layout.ts";
import { metricNameOf } from "../../../src/scenario/metrics/row-labels.ts";
import { reportOf } from "../../measure/support.ts";
import fc, { cases } from "../../property.ts";
import { busiest, cardOf, healthy, median, tail, times, wire } from "./commands.ts";

const metricsIn = (card) => shownRows(card).map(({ metric }) => metric);
const timesIn = (card) => shownRows(card).flatMap(({ group, label }) => (group === "time" ? label : []));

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

test.for([
  { preset: "cockroach-25.4" },
  { preset: "gossipsim" },
  { preset: "memberlist-lan" },
  { module: "push-pull.mjs" },
])("a run of %j has the rows of its kind, and each label names its metric", { tags: "slow" }, async (protocol) => {
  const property = fc.property(scenarios, ({ nodes, overlay, names, pricePerGB, workload, faults }) => {
    const network = { sites: { names, latency: "10 ms" }, pricePerGB };
    const cluster = { nodes, overlay };
    const report = reportOf({ version: 2, duration: "45 s", protocol, cluster, network, workload, faults });
    const card = runScorecard(report);
    const rows = shownRows(card);
    const text = scorecardLines(card, 100).join("\n");
    // This module gossips no membership, so without keys it has nothing to time.
    const time = protocol.module && workload.length === 0 ? "" : "(time )+";
    const sections =
      faults.length > 0
        ? /^(whole run )+(before the fault )+(fault ?)+$/
        : new RegExp(`^(delivery )+${time}(traffic ?)+$`);
    expect(rows.map(({ group }) => group).join(" "), text).toMatch(sections);
    for (const { metric, label } of card.rows) if (metric !== null) expect(metricNameOf(label), text).toBe(metric);
    for (const { label, cells } of rows)
      if (cells[0].text.endsWith("/s")) expect(label).toMatch(/steady|peak|afterwards/);
    if ((report.metrics["membership.share"] ?? 1) < 1) expect(metricsIn(card)).toContain("membership.share");
    expect(metricsIn(sideBySide(["a", "b"].map((name) => ({ name, report }))).scorecard)).toEqual(metricsIn(card));
    if (faults.length > 0) return;
    const slowest = (some) =>
      Math.max(...some.map(({ metric, cells }) => (metric?.startsWith("dissemination.t99") ? cells[0].value : 0)));
    if (workload.length > 0) expect(slowest(rows)).toBe(slowest(card.rows));
    if (report.metrics["bytes.wirePerUpdate"] != null) expect(metricsIn(card).join()).toContain("bytes.wirePerUpdate");
  });
  await fc.assert(property, { numRuns: cases(100) });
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

test("no time or cost decides which rows there are", async () => {
  const names = [median, tail, wire, busiest, "catchUp.max", "detection.dead.max", "detection.connections.max"];
  const more = ["membership.time", "warmup.wire", "steady.wirePerSecond", "bytes.total", "bytes.wireRate"];
  const usual = metricsIn(doubled([]));
  await fc.assert(
    fc.property(fc.subarray([...names, ...more]), (changed) => void expect(metricsIn(doubled(changed))).toEqual(usual)),
  );
});

test("a job that falls short on any side adds its row", () => {
  const short = {
    connected: 0,
    "app.errors": 1,
    overloaded: 1,
    "membership.falseDeaths": 2,
    "workload.overtaken": 0.1,
  };
  const shown = metricsIn(cardOf({ a: times(1, crowded), b: times(1, { ...crowded, ...short }) }));
  expect(shown.toSorted()).toEqual([...metricsIn(doubled([])), ...Object.keys(short)].sort());
});

test("of four kinds of key, the three slowest are shown", () => {
  const kinds = { [`${median}.a`]: 2e8, [`${median}.b`]: 1e8, [`${median}.c`]: 4e8, [`${median}.d`]: 3e8 };
  const shown = metricsIn(cardOf({ a: times(1, kinds), b: times(1, kinds) }));
  expect(shown.filter((name) => name in kinds)).toEqual(["a", "c", "d"].map((kind) => `${median}.${kind}`));
});

test("the footnote on unsteady rates names the longest run that any seed needs", () => {
  const seeds = [60e9, 90e9, 0].map((needs) => ({ "steady.needs": needs }));
  expect(cardOf({ a: seeds, b: seeds }).footnotes).toContain("~ not steady: it needs a run of 90 s");
});

test("a single update has one time", () => {
  const side = (time) => times(6, { "workload.updates": 1, [median]: time, [tail]: time });
  expect(timesIn(cardOf({ a: side(1e8), b: side(3e8) }))).toEqual(["update time", "catch-up", "detection"]);
});

test.for([
  ["steady background", "steady.backgroundWirePerSecond"],
  ["steady rate", "steady.wirePerSecond"],
  ["steady rate across sites", "steady.crossSiteWirePerSecond"],
  ["all nodes", "bytes.wireRate"],
  ["busiest node", busiest],
  ["background", "bytes.backgroundWireRate"],
])("the released label %s keeps its metric", ([label, metric]) => {
  expect(metricNameOf(label)).toBe(metric);
});

test("late deliveries are a detail, under one name for any deadline", () => {
  const report = reportOf({ duration: "3 s", cluster: { nodes: 2 }, measure: { deadline: "700 ms" } });
  for (const { rows } of [runScorecard(report), sideBySide(["a", "b"].map((name) => ({ name, report }))).scorecard])
    expect(rows).toContainEqual(expect.objectContaining({ label: "later than the deadline", isDetail: true }));
});

test.each([2, 12])("each format names the groups of %i sides", (count) => {
  const card = cardOf(Object.fromEntries(times(count).map((_, index) => [`side-${index}`, times(1)])));
  for (const text of [scorecardLines(card, 100), markdownOf(scorecardBlocks(card)), htmlOf(scorecardBlocks(card))])
    expect(JSON.stringify(text)).toMatch(/\bdelivery\b.*\btime\b.*\btraffic\b/);
});

test("a wide table folds between its groups", () => {
  const card = cardOf(Object.fromEntries(times(12).map((_, index) => [`a rather long name ${index}`, times(1)])));
  expect(scorecardLines(card, 90).join("\n")).toMatch(/time:\n(?:.+\n)+\n +traffic:\n/);
});
