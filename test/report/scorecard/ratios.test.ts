import { expect, test } from "vitest";
import { htmlOf, markdownOf } from "../../../src/report/blocks/blocks.ts";
import { scorecardBlocks } from "../../../src/report/blocks/scorecard.ts";
import { settingsDifferences } from "../../../src/report/compare/settings-difference.ts";
import { sideBySide } from "../../../src/report/compare/sides.ts";
import { hasSameConditions, isConditionField, setByPresets } from "../../../src/report/compare/task.ts";
import { reportedScenario } from "../../../src/report/run/reported-scenario.ts";
import { scorecardLines } from "../../../src/report/scorecard/layout.ts";
import { lossMark, ratiosOf } from "../../../src/report/scorecard/ratios.ts";
import { rowsFor } from "../../../src/report/scorecard/rows.ts";
import { scorecardOf } from "../../../src/report/scorecard/scorecard.ts";
import { prefersSteadyBackground, trafficViews } from "../../../src/report/scorecard/traffic-view.ts";
import { shippedProtocols } from "../../../src/scenario/protocol/registry.ts";
import { tuningScorecard } from "../../../src/tools/tune/plan/result.ts";
import { reportOf, scenarioOf } from "../../measure/support.ts";
import fc, { cases } from "../../property.ts";
import { cardOf, median, reportWith, tail, times, tunedCardOf, wire } from "./commands.ts";

const busiest = "steady.busiestNodeWirePerSecond";
const cellsIn = ({ rows }, name) => rows.find(({ metric }) => metric === name).cells;
const labelled = ({ rows }, name) => rows.find(({ label }) => label === name).cells;
const ratiosIn = (card, name) => cellsIn(card, name).map(({ ratio }) => ratio);
const timed = (...milliseconds) => milliseconds.map((time) => ({ [median]: time * 1e6 }));
const split = { "dissemination.delivered": 0.5, "dissemination.incomplete": 60 };

test.each([
  ["5 % more", [105], [100], "≈"],
  ["6 % more in one seed", [106], [100], "1.06×"],
  ["a multiple", [260], [100], "2.6×"],
  ["a large multiple", [6400], [100], "64×"],
  ["seeds that disagree", [90, 150, 100, 140], [100, 100, 100, 100], "≈"],
  ["too few seeds for a proof, which agree", [110, 150, 101], [100, 100, 100], "1.2×"],
  ["one seed that disagrees with many", [99, ...Array(9).fill(120)], Array(10).fill(100), "1.18×"],
  ["a large difference in noisy seeds", [90, 1500, 630], [100, 100, 100], "7.4×"],
  ["something against nothing", [5], [0], undefined],
  ["nothing on both sides", [0], [0], undefined],
])("the ratio of %s", (_, values, lowest, ratio) => {
  expect(ratiosIn(cardOf({ a: timed(...values), b: timed(...lowest) }), median)[0]).toBe(ratio);
});

test.for([
  [split, false],
  [{ "dissemination.delivered": 0.989 }, false],
  [{ "dissemination.delivered": 0.99, "dissemination.incomplete": 9 }, true],
  [{ "recovery.split": 9e9, connected: 0 }, false],
  [{ overloaded: 1 }, false],
  [{ "membership.falseDeaths": 9 }, true],
])("a side with %j has ratios, and is what the others are measured by: %s", ([lapse, hasRatios]) => {
  const card = cardOf({ x: times(5, { ...lapse, [wire]: 5e5 }), a: times(5), b: times(5, { [wire]: 3e6 }) });
  expect(ratiosIn(card, wire)).toEqual(hasRatios ? [undefined, "2.0×", "6.0×"] : [undefined, undefined, "3.0×"]);
  expect(card.footnotes.some((note) => note.startsWith("no ratios"))).toBe(!hasRatios);
  expect(scorecardLines(card, 100).join("\n")).not.toMatch(/broken|working|better/);
});

test.for([
  [0.995, null],
  [0.95, "delivered less"],
])("a chart marks a side that delivered %d as %s", ([delivered, mark]) => {
  const runs = [{ metrics: { "dissemination.delivered": delivered } }];
  expect(lossMark({ runs }, { isLoss: true, words: "" })).toBe(mark);
});

test("missed updates are counted for the side that missed most, and not for all sides together", () => {
  const few = { "dissemination.delivered": 0.999, "dissemination.incomplete": 1 };
  expect(cardOf({ mesh: times(2), ring: times(2, few), star: times(2, split) }).sentences).toEqual([
    "With star, 120 of 200 updates did not reach every node. Some were also missed with ring.",
  ]);
});

test("code that reports no delivery is blamed on every side only if it is on every side", () => {
  const silent = times(2, { neverDelivers: 1 });
  const sentencesBeside = (b) => cardOf({ a: silent, b }).sentences.join();
  expect(sentencesBeside(silent)).toContain("On every side, no delivery was reported");
  expect(sentencesBeside(times(2))).not.toContain("every side");
});

test("a seed that one of three sides lacks counts for none", () => {
  const card = cardOf({ a: timed(100, 900), b: timed(200, 900), c: timed(300) });
  expect(cellsIn(card, median).map(({ text }) => text)).toEqual(["100 ms", "200 ms", "300 ms"]);
});

test.each([0, 1])("a footnote says if resent keys are missing from the cost of an update: %i", (resendsKeys) => {
  const costs = { "bytes.wirePerUpdate": 900, "workload.recurs": 1, resendsKeys };
  const { footnotes } = cardOf({ a: times(2, costs), b: times(2, costs) });
  expect(footnotes.filter((note) => note.startsWith("keys that are resent"))).toHaveLength(resendsKeys);
});

test("tune says which side is broken, and which is better", () => {
  const card = tunedCardOf({ split: times(5, { ...split, [tail]: 1 }), a: times(5), b: times(5, { [tail]: 9e8 }) });
  expect(card.rows[0].cells.map(({ text }) => text)).toEqual(["broken", "working", "working"]);
  expect(card.sentences).toEqual([
    expect.stringMatching(/^split is broken: 300 of 500 updates did not reach every node/),
    'a is better than b in "slow update (p99)", and worse in no row.',
  ]);
});

test("finished and unfinished seeds are not averaged, and a lower bound has no ratio", () => {
  const stuck = { [median]: 11.5e9, censored: [median] };
  const card = cardOf({ some: [...timed(121, 141, 131, 131), stuck], all: times(5, stuck), none: times(5) });
  expect(cellsIn(card, median).map(({ text, value, ratio }) => [text, value, ratio])).toEqual([
    ["131 ms, unfinished in 1 of 5 seeds", null, undefined],
    ["> 11.5 s", 11.5e9, undefined],
    ["100 ms", 1e8, undefined],
  ]);
});

test("every format has the ratios, and no stars", () => {
  const card = cardOf({ a: times(5), b: times(5, { [median]: 2.6e8 }) });
  expect(scorecardLines(card, 100).join("\n")).toMatch(/^[^*]*median update +100 ms +260 ms 2\.6×\n[^*]*$/);
  expect(markdownOf(scorecardBlocks(card))).toMatch(/median update +\| +100 ms \| +260 ms \(2\.6×\) \|/);
  expect(htmlOf(scorecardBlocks(card)).text).toMatch(/^[^*]*260 ms<span class="ratio"> 2\.6×[^*]*$/);
});

test.each([
  [1, true],
  [2, false],
])("with %i seeds, a line says how to get more: %s", (seeds, expected) => {
  const { footnotes } = cardOf({ a: times(seeds), b: times(seeds) });
  expect(footnotes.some((note) => note.includes("--seeds"))).toBe(expected);
});

const [rate, catchUp] = ["steady.wirePerSecond", "catchUp.max"];
const rows = [median, tail, rate, catchUp];
const factors = fc.array(fc.constantFrom(1, 1, 1.02, 1.3, 9, 700), { minLength: 4, maxLength: 4 });
const usual = { [median]: 1e8, [tail]: 3e8, [rate]: 1e6, [catchUp]: 1e9 };
const scaled = (by) => Object.fromEntries(rows.map((name, row) => [name, usual[name] * by[row]]));

test("tune's sentences name exactly the dominated sides, and only sides that dominate them", {
  tags: "slow",
}, async () => {
  const dominates = (a, b) => a.some((x, row) => b[row] > 1.05 * x) && a.every((x, row) => x <= 1.05 * b[row]);
  const property = fc.property(fc.array(factors, { minLength: 2, maxLength: 4 }), (all) => {
    const { sentences } = tunedCardOf(Object.fromEntries(all.map((by, side) => [`s${side}`, times(5, scaled(by))])));
    const claims = sentences.flatMap((sentence) => {
      const [winner, ...losers] = sentence.match(/(?<=\bs)\d/g) ?? [];
      return losers.map((loser) => [Number(winner), Number(loser)]);
    });
    expect(claims.filter(([winner, loser]) => !dominates(all[winner], all[loser]))).toEqual([]);
    const dominated = all.flatMap((by, side) => (all.some((other) => dominates(other, by)) ? side : []));
    expect(claims.map(([, loser]) => loser).sort()).toEqual(dominated);
  });
  await fc.assert(property);
});

test("four sides fit into 100 columns, each row on the line of its label", { tags: "slow" }, async () => {
  const side = fc.record({
    name: fc.constantFrom("ring", "cockroach-25.4", "two-level (3 gateways, ring between sites)"),
    by: factors,
    isStuck: fc.boolean(),
    needs: fc.constantFrom(0, null),
  });
  const kinds = {
    [`${median}.membership-table:*`]: 1e8,
    [`${median}.load:*`]: 2e8,
    [busiest]: 1e3,
    "steady.busiestNode": 1234,
  };
  const property = fc.property(fc.array(side, { minLength: 4, maxLength: 4 }), (all) => {
    const runsOf = ({ by, isStuck, needs }) =>
      times(12).map((_, seed) => ({
        ...{ ...scaled(by), ...kinds, "steady.needs": needs },
        censored: isStuck && seed > 0 ? [tail] : [],
      }));
    const card = cardOf(Object.fromEntries(all.map((one, index) => [`${one.name} ${index}`, runsOf(one)])));
    const lines = scorecardLines({ ...card, sentences: [] }, 100);
    const misfits = lines.filter((line) => line.length > 100 || line === "");
    expect(misfits, lines.join("\n")).toEqual([]);
    const values = cellsIn(card, rate).map(({ text, ratio }) => (ratio ? `${text} ${ratio}` : text));
    const row = lines.find((line) => line.includes("all nodes"));
    expect(row.split(/ {2,}/).slice(-4)).toEqual(values);
  });
  await fc.assert(property, { numRuns: cases(1000) });
});

const base = {
  duration: "1 s",
  cluster: { nodes: 2 },
  network: { sites: { latency: "1 ms" } },
  workload: [{ key: "k", from: 1, size: "1 B" }],
};

test.each([
  ["size", { cluster: { nodes: 3 } }, false],
  ["workload", { workload: [{ key: "k", from: 1, size: "9 B" }] }, false],
  ["latency", { network: { sites: { latency: "2 ms" } } }, false],
  ["loss", { network: { ...base.network, loss: "1 %" } }, false],
  ["faults", { faults: [{ at: "500 ms", for: "1 ms", pause: 2 }] }, false],
  ["processing", { host: { processing: { message: "1 ms" } } }, false],
  ["a timeout", { network: { ...base.network, connectTimeout: "7 s" } }, false],
  ["the time of an update", { workload: [{ ...base.workload[0], at: "1 ms" }] }, false],
  ["topology", { cluster: { nodes: 2, overlay: "line" } }, true],
  ...["cockroach-25.4", "gossipsim", "memberlist-lan", "consul-wan", "dskit"].map((preset) => [
    `the preset ${preset}`,
    { protocol: { preset } },
    true,
  ]),
  ["duration", { duration: "2 s" }, true],
])("sides that differ in %s have ratios, and the same conditions: %s", (_, changed, isSame) => {
  const sides = [{}, changed].map((fields, side) => ({
    name: `s${side}`,
    report: {
      ...reportWith(times(5, { [median]: 1e8 * (1 + side) })),
      scenario: reportOf({ ...base, ...fields }).scenario,
    },
  }));
  const card = sideBySide(sides).scorecard;
  expect(hasSameConditions(sides[0].report.scenario, sides[1].report.scenario)).toBe(isSame);
  expect(ratiosIn(card, median)).toEqual([undefined, "2.0×"]);
});

test("`setByPresets` lists exactly the conditions in which shipped presets differ", () => {
  const [first, ...others] = shippedProtocols
    .flatMap(({ presets }) => Object.keys(presets))
    .map((preset) => reportedScenario(scenarioOf({ ...base, protocol: { preset } })));
  const fields = others
    .flatMap((other) => settingsDifferences(first, other))
    .map(({ path }) => path.split(".").slice(0, 2).join("."))
    .filter((field) => isConditionField(field) && !field.startsWith("measure."));
  expect(new Set(fields)).toEqual(new Set(setByPresets));
});

test.each([true, false])("with descriptors %s, start-up has a value or a reason", (descriptors) => {
  const report = reportOf({ ...base, cluster: { nodes: 2, overlay: "line", descriptors } });
  const sides = ["a", "b"].map((name) => ({ name, report }));
  const card = sideBySide(sides, ["membership.time"]).scorecard;
  expect(cellsIn(card, "membership.time")[0].text === "–").toBe(!descriptors);
  expect(card.footnotes.some((note) => note.includes("`cluster.descriptors`"))).toBe(!descriptors);
});

test("a narrow table puts the node and the count of seeds below the value", () => {
  const runs = [[], [median]].map((censored) => ({ "steady.busiestNode": 7, [busiest]: 500, censored }));
  const text = scorecardLines(cardOf({ a: runs, b: runs }), 60).join("\n");
  expect(text).toMatch(/median update( +100 ms){2}\n( +unfinished in){2}\n( +1 of 2 seeds){2}\n/);
  expect(text).toMatch(/busiest node, steady( +500 B\/s){2} ≈\n( +node 7){2}\n/);
});

test("the bill has the ratio of rate times price, and none without a price", () => {
  const { runs } = reportWith(times(2, { "steady.crossSiteWirePerSecond": 1e6 }));
  const sides = [0.01, 0.03, undefined].map((pricePerGB) => ({ name: "", runs, pricePerGB }));
  const cells = labelled(scorecardOf(sides, rowsFor(runs), { isCompared: true }), "monthly bill");
  expect(cells.map(({ ratio }) => ratio)).toEqual([undefined, "3.0×", undefined]);
  expect(cells[2].text).toBe("–");
});

test.each([
  [{ regions: 0.02, zones: 0.01 }, ["51.84", "77.76", "129.60"]],
  [0.02, ["51.84", "155.52", "207.36"]],
])("with zones at %j, 2,592 and 7,776 GB a month have a bill each", (pricePerGB, bills) => {
  const rates = Object.entries({ Region: 1e6, Zone: 3e6, Site: 4e6 });
  const { runs } = reportWith([
    Object.fromEntries(rates.map(([to, rate]) => [`steady.cross${to}WirePerSecond`, rate])),
  ]);
  const rows = scorecardOf([{ name: "", runs, pricePerGB }], rowsFor(runs)).rows.filter(({ label }) =>
    /bill/.test(label),
  );
  expect(rows.map(({ label }) => label)).toEqual(["monthly bill, regions", "monthly bill, zones", "monthly bill"]);
  expect(rows.map(({ cells }) => cells[0].text)).toEqual(bills);
});

test("the monthly volume has the ratio of its rate", () => {
  const side = (rate) => times(2, { "steady.crossSiteWirePerSecond": rate });
  const cells = labelled(cardOf({ a: side(3000), b: side(1000) }), "across sites a month");
  expect(cells.map(({ ratio }) => ratio)).toEqual(["3.0×", undefined]);
});

test("only a steady rate is projected to a month", () => {
  const side = (needs) => times(2, { "steady.crossSiteWirePerSecond": 1e6, "steady.needs": needs });
  const cells = labelled(cardOf({ a: side(0), b: side(9e9) }), "across sites a month");
  // 1 MB/s for 30 days.
  expect(cells.map(({ text }) => text)).toEqual(["2,592 GB", "–"]);
});

test.each([
  ["network.sites.latency=1 ms", false],
  ["protocol.batchDelay=1 ms", true],
])("after tuning %s, the faster side is called better: %s", (setting, isBetter) => {
  const reports = [times(5, { [median]: 2e8 }), times(5)].map(reportWith);
  const sides = reports.map(({ runs }, side) => ({
    name: `s${side}`,
    runs,
    settings: times(side, setting),
    meets: true,
  }));
  const card = tuningScorecard({ scenario: reports[0].scenario, space: { axes: [] }, objectives: [] }, sides);
  expect(card.sentences).toHaveLength(Number(isBetter));
  expect(ratiosIn(card, median)).toEqual(["2.0×", undefined]);
});

test("the line to paste allows every defect of the broken side", () => {
  const { sentences } = tunedCardOf({ a: times(2, { ...split, "recovery.split": 9e9 }), b: times(2) });
  expect(sentences[0]).toMatch(/did not reach every node, and .* split .*dissemination\.delivered: .*, connected: /);
});

test.for([
  // With five seeds, the two-sided 5 % point of t is 2.78. These differences have a t of 3.2 and of 2.4.
  [[-1, 20, 20, 20, 35], "1.19×"],
  [[-10, 20, 20, 20, 35], "≈"],
  [[-10, 0, 0, 0, 255], "≈"],
  [[-10, 0, 0, 0, 260], "1.5×"],
])("seeds that differ by %j, in any order, have the ratio %s", ([rises, ratio]) => {
  const lowest = [20, 60, 100, 140, 180].map((value, seed) => ({ seed, value }));
  const other = lowest.map(({ seed, value }) => ({ seed, value: value + rises[seed] }));
  expect(ratiosOf([other.reverse(), lowest])).toEqual([ratio, undefined]);
});

test.for([
  ["a trade-off", { a: [1, 1, 2, 1], b: [1, 1, 1, 2] }, []],
  ["a loss within 5 %", { a: [1, 1, 1, 1.04], b: [1, 1, 2, 1] }, ['a is better than b in "all nodes, steady"']],
  [
    "a chain",
    { c: [1, 1, 3, 2], b: [1, 1, 2, 1], a: [1, 1, 1, 1] },
    ['a is better than c and b in "all nodes, steady"'],
  ],
])("only an unbeaten side is called better, in the rows that it wins against all: %s", ([, sides, claims]) => {
  const runs = Object.entries(sides).map(([name, by]) => [name, times(5, scaled(by))]);
  expect(tunedCardOf(Object.fromEntries(runs)).sentences).toEqual(
    claims.map((claim) => `${claim}, and worse in no row.`),
  );
});

const costed = (metrics) => ({ metrics: { "bytes.wirePerUpdate": 1, "bytes.backgroundWireRate": 100, ...metrics } });

test.for([
  [[104, 96], false],
  [[100, 106], true],
  [[94], true],
  [[200, null], false],
])("steady backgrounds of %j replace a mean of 100: %s", ([rates, isPreferred]) => {
  const runs = rates.map((rate) => costed({ "steady.backgroundWirePerSecond": rate }));
  expect(prefersSteadyBackground(runs)).toBe(isPreferred);
});

test("updates recur if they do in most of the runs that know their cost", () => {
  const [once, recurring] = [0, 1].map((recurs) => costed({ "workload.recurs": recurs }));
  expect(trafficViews([once, recurring])).toEqual(["once"]);
  expect(trafficViews([once, recurring, recurring, { metrics: {} }])).toEqual(["recurring", "rates"]);
});
