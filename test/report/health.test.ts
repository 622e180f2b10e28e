import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { defineScenario, simulate } from "../../src/index.ts";
import { withKindMetrics } from "../../src/measure/metrics/kind-metrics.ts";
import { compareToBaseline } from "../../src/report/check/baseline-comparison.ts";
import { sideBySide } from "../../src/report/compare/sides.ts";
import { allowanceAdvice, defectsOf } from "../../src/report/health/defect.ts";
import { recordOf } from "../../src/report/run/record.ts";
import { judgeHealth, judgeKeys } from "../../src/tools/tune/plan/safeguards.ts";
import { reportOf, scenarioOf } from "../measure/support.ts";
import { bestIn, reportWith, standingAmong, times, verdictsOn, winnersIn, wire } from "./scorecard/commands.ts";

const defectsIn = ({ runs, scenario }) => defectsOf(runs.map(withKindMetrics), scenario);
const metricsOf = (fields) => defectsIn(reportOf(fields)).map(({ metric }) => metric);

const halves = [["1-2"], ["3-4"]];
const once = (key, at, from = 1) => ({ key, from, at, size: "10 B" });
const line = { duration: "8 s", cluster: { nodes: 4, overlay: "line" }, workload: [once("config", "5 s")] };
const cut = { ...line, faults: [{ at: "4 s", crash: 3 }] };
const maySplit = { connected: { min: "0 %" } };
// Each half forgets the other after 30 s, and memberlist never dials an address again.
const forgotten = {
  duration: "120 s",
  protocol: { preset: "memberlist-lan" },
  cluster: { nodes: 4 },
  workload: [],
  faults: [{ at: "10 s", for: "70 s", partition: halves }],
};
// Node 1 is the only address that the others know.
const stranded = {
  duration: "60 s",
  cluster: { nodes: 3, join: { nodes: [1] }, start: { ids: "at-start" } },
  workload: [],
  faults: [{ at: "0 s", crash: 1 }],
};
const hubless = {
  ...line,
  duration: "60 s",
  cluster: { nodes: 4, overlay: "star" },
  faults: [{ at: "6 s", crash: 1 }],
};

test.each([
  ["a cut line", cut, "dissemination.delivered"],
  ["one lost key of two", { ...cut, workload: [once("early", "3 s"), once("late", "5 s")] }, "dissemination.delivered"],
  ["a lost publisher", { ...line, faults: [{ at: "4 s", crash: 1 }] }, "workload.kinds"],
  ["an isolated publisher", { ...line, faults: [{ at: "4 s", crash: 2 }] }, "dissemination.delivered"],
  ["a dead cluster", { ...line, faults: [{ at: "7 s", crash: "all" }] }, "running"],
  [
    "a cluster that dies with an update in flight",
    { ...line, workload: [once("k", "3 s"), once("k", "7 s")], faults: [{ at: "7000001 us", crash: "all" }] },
    "running",
  ],
  [
    "a star without its hub and a spare link",
    { ...hubless, faults: [...hubless.faults, { at: "6 s", linkDown: { between: [[3], [4]] } }] },
    "recovery.split",
  ],
  ["a star without its hub", hubless, "recovery.split"],
  ["halves that forgot each other", forgotten, "recovery.split"],
  ["such halves just after their partition", { ...forgotten, duration: "81 s" }, "recovery.split"],
  ["a partition that never ends", { ...forgotten, faults: [{ at: "10 s", partition: halves }] }, "recovery.split"],
  ["a pause that never ends", { ...forgotten, faults: [{ at: "10 s", pause: 4 }] }, "recovery.split"],
  ["a star that has just lost its hub", { ...hubless, faults: [{ at: "59 s", powerOff: 1 }] }, "recovery.split"],
  ["nodes that never met", stranded, "recovery.split"],
])("%s is broken, until the advised line is pasted", (_, fields, metric) => {
  const defects = defectsIn(reportOf(fields));
  expect(defects.map(({ metric }) => metric)).toContain(metric);
  const allowed = reportOf({ ...fields, ...parse(allowanceAdvice(defects).split("`")[1]) });
  expect([defectsIn(allowed), allowed.verdicts.filter(({ met }) => !met)]).toEqual([[], []]);
});

test("a node that is awaited in vain is broken, and the advice includes more time", () => {
  const fields = {
    ...line,
    faults: [{ at: "4 s", degrade: { nodes: 4, loss: "99.9 %" } }],
    measure: { deadline: "2 h" },
  };
  const undecided = defectsIn(reportOf(fields)).filter(({ metric }) => metric === "dissemination.undecided");
  expect(undecided).toHaveLength(1);
  expect(allowanceAdvice(undecided)).toMatch(/try a longer `duration`$/);
  const allowed = reportOf({ ...fields, expect: parse(undecided[0].allowance) });
  expect(defectsIn(allowed).map(({ metric }) => metric)).not.toContain("dissemination.undecided");
});

test.each([
  ["it heals", { protocol: { preset: "memberlist-lan", rejoinInterval: "10 s" } }],
  ["it heals after the end", { duration: "81 s", protocol: { preset: "memberlist-lan", rejoinInterval: "50 s" } }],
  ["a node has only just returned", { faults: [{ at: "10 s", crash: 4, restart: "109999 ms" }] }],
  ["the hub has only just returned", { ...hubless, faults: [{ at: "6 s", crash: 1, restart: "53999 ms" }] }],
])("a split is no defect if %s", (_, fields) => expect(metricsOf({ ...forgotten, ...fields })).toEqual([]));

const briefSplit = { at: "117 s", for: "1 s", partition: halves };

test.each([
  [[], 40],
  [[{ at: "115 s", for: "1 s", pause: 2 }], 39],
  [[{ at: "119 s", pause: 2 }], 39],
  [[{ at: "5 s", every: "10 s", for: "50 ms", pause: 2 }], 39.8],
  [[{ at: "5 s", every: "10 s", times: 12, for: "50 ms", pause: 2 }], 39.8],
  [[briefSplit, { at: "117.5 s", crash: 2, restart: "1 s" }], 38.5],
  [[{ at: "119 s", crash: 4 }], 40],
])("with the further faults %j, a split has lasted for %d fault-free seconds", (more, seconds) =>
  expect(reportOf({ ...forgotten, faults: [...forgotten.faults, ...more] }).runs[0].metrics).toMatchObject({
    "recovery.split": seconds * 1e9,
    connected: 0,
  }),
);

test.each(["cockroach-25.4", "gossipsim"])("a late fault hides no split of %s", (preset) => {
  const faults = [...hubless.faults, { at: "88 s", crash: 2, restart: "1 s" }];
  const [{ metrics }] = reportOf({ ...hubless, duration: "90 s", protocol: { preset }, faults }).runs;
  expect(metrics["recovery.split"]).toBe(84e9);
});

test.each([
  [{ "dissemination.delivered": { min: "10 %" } }, true],
  [{ "dissemination.delivered": { min: "10 %", keys: "late" } }, true],
  [{ "dissemination.incomplete": { max: 1 } }, true],
  [{ "dissemination.t100": { max: "1 s", share: "50 %" } }, true],
  [{ "dissemination.delivered": { min: "100 %" } }, false],
  [{ "dissemination.delivered": { min: "10 %", keys: "early" } }, false],
  [{ "dissemination.delivered": { min: "10 %", nodes: 2 } }, false],
  [{ "dissemination.delivered": { min: "10 %", to: "4 s" } }, false],
  [{ "dissemination.t50": { max: "1 s" } }, false],
])("%j allows the loss of one key: %s", (limits, isAllowed) =>
  expect(
    metricsOf({ ...cut, workload: [once("early", "3 s"), once("late", "5 s")], expect: { ...limits, ...maySplit } }),
  ).toEqual(isAllowed ? [] : ["dissemination.delivered"]),
);

test("a limit on one key does not allow the rest of its kind to lose more", () => {
  const workload = [once("k:{node}", "3 s", 1), once("k:{node}", "5 s", 2)];
  const limits = { "dissemination.delivered": { min: "90 %", keys: "k:1" } };
  expect(metricsOf({ ...cut, workload, expect: { ...limits, ...maySplit } })).toEqual(["dissemination.delivered"]);
});

test("a loss in only some seeds is a defect, and names the worst first", () => {
  const report = reportWith([1, 0.9999, 1, 0.9].map((share) => ({ "dissemination.delivered": share })));
  expect(defectsIn(report)).toMatchObject([{ seeds: [4, 2], words: expect.stringContaining("2 of 4 seeds") }]);
});

describe("a check", () => {
  const lossy = (share, more = {}) => ({ "dissemination.delivered": share, ...more });
  const inSeeds = (count) => [...times(count, lossy(0.9999)), ...times(20 - count)];
  const dear = { [wire]: 2e6 };
  const verdictOn = (old, changed, rules = {}) => {
    const [before, after] = [old, changed].map(reportWith);
    const scenario = { ...after.scenario, ...rules };
    const defects = defectsOf(after.runs, scenario);
    return compareToBaseline(recordOf(before), recordOf(after), { ...scenario, defects }).verdict;
  };

  test.each([
    ["a first loss", {}, lossy(0.9999)],
    ["the same loss", lossy(0.6), lossy(0.6)],
    ["a larger loss", lossy(0.6), lossy(0.4)],
    ["half a repair", lossy(0.6), lossy(0.8)],
    ["a dear repair", lossy(0.6), dear],
    ["a repair that publishes less", lossy(0.6), { "workload.updates": 50 }],
    ["a repair that splits the cluster", lossy(0.6), { "recovery.split": 4e10 }],
  ])("fails %s, with a threshold, a tolerance or neither", (_, before, after) => {
    const tolerances = [{ metrics: "*", tolerance: 0.9 }];
    for (const rules of [{}, { gate: undefined }, { gate: undefined, tolerances }])
      expect(verdictOn(times(5, before), times(5, after), rules)).toBe("changed");
  });

  test.each([
    [dear, "changed"],
    [lossy(0.95, dear), "changed"],
    [lossy(0.89), "changed"],
    [lossy(0.9), "same"],
    [{}, "tolerated"],
  ])("after an allowed loss, judges %j", (after, verdict) => {
    const limits = { "dissemination.delivered": { min: "80 %" } };
    const scenario = scenarioOf({ duration: "1 s", cluster: { nodes: 2 }, expect: limits });
    expect(verdictOn(times(5, lossy(0.9)), times(5, after), { expect: scenario.expect })).toBe(verdict);
  });

  test.each([
    [3, "tolerated"],
    [1, "changed"],
  ])("judges a renamed kind that has %i of its 3 updates", (count, verdict) => {
    const kinds = (name, count) => times(5, { "workload.updates.load": 97, [`workload.updates.${name}`]: count });
    expect(verdictOn(kinds("cfg", 3), kinds("config", count))).toBe(verdict);
  });

  test.each([
    [1, [], "changed"],
    [4, [{ kind: "crash" }], "tolerated"],
    [10, [{ kind: "crash" }], "changed"],
  ])("judges a loss in %i of 20 seeds with the faults %j", (count, faults, verdict) =>
    expect(verdictOn(times(20), inSeeds(count), { faults })).toBe(verdict),
  );

  test.each([
    ["one node misses the update", 1, lossy(14 / 15), [{ kind: "crash" }], "tolerated"],
    ["the same happens without a hazard", 1, lossy(14 / 15), [], "changed"],
    ["half of the nodes miss it", 1, lossy(0.5), [{ kind: "crash" }], "changed"],
    ["the seed is also three times as dear", 1, lossy(14 / 15, { [wire]: 3e6 }), [{ kind: "crash" }], "changed"],
    ["all other seeds are dearer", 1.1, lossy(14 / 15), [{ kind: "crash" }], "changed"],
  ])("judges one unfinished seed of 20, where %s", (_, factor, unlucky, faults, verdict) => {
    const unfinished = { "dissemination.t99.p50": null, "dissemination.t99.iqm": null, ...unlucky };
    expect(verdictOn(times(20), [unfinished, ...times(19, { [wire]: factor * 1e6 })], { faults })).toBe(verdict);
  });

  test.each([
    [2, "tolerated"],
    [3, "changed"],
  ])("judges a loss in %i of only 3 seeds under faults", (count, verdict) => {
    const after = [...times(count, lossy(0.9999)), ...times(3 - count)];
    expect(verdictOn(times(3), after, { faults: [{ kind: "crash" }] })).toBe(verdict);
  });
});

test.each([
  ["a partition", { partition: halves }, 0],
  ["a pause", { pause: 4 }, 3],
])("noticing %s counts as so many false deaths", { tags: "slow" }, (_, fault, count) => {
  const fields = { duration: "40 s", protocol: { preset: "gossipsim", failureTimeout: "5 s" }, cluster: { nodes: 4 } };
  const [{ metrics }] = reportOf({ ...fields, workload: [], faults: [{ at: "5 s", for: "15 s", ...fault }] }).runs;
  expect([metrics["membership.lost"] > 0, metrics["membership.falseDeaths"]]).toEqual([true, count]);
});

test.each([
  [[100, 100, 75, 88, 75], false],
  [[99, 99, 99, 99, 99], false],
  [[101, 99, 100, 100, 99], true],
])("a cheaper side that publishes %j of 100 updates is best: %s", (counts, isBest) => {
  const cheaper = counts.map((count) => ({ "workload.updates": count, [wire]: 5e5 }));
  const { best, sweep, check, tune } = verdictsOn(times(5), cheaper);
  expect([best.includes(1), sweep.recommended === 1, check.result === "better"]).toEqual(times(3, isBest));
  expect(tune.best.includes(1)).toBe(isBest);
});

test.each([
  ["about as much as the present settings", [1, 0.999, 1, 0.999, 1], {}, []],
  ["clearly more", times(5, 0.995), {}, ["dissemination.delivered"]],
  ["what `expect` allows", times(5, 0.995), { "dissemination.completeShare": { min: "50 %" } }, []],
  ["over 1 percent", times(5, 0.98), {}, ["dissemination.delivered"]],
])("tune judges memberlist settings that lose %s", (_, shares, limits, findings) => {
  const protocol = { preset: "memberlist-lan" };
  const scenario = scenarioOf({ ...line, protocol, cluster: { nodes: 4 }, expect: limits });
  const [usual, runs] = [[0.999, 1, 1, 1, 1], shares].map(
    (all) => reportWith(all.map((share) => ({ "dissemination.delivered": share }))).runs,
  );
  const judged = [...judgeHealth(scenario, runs), ...judgeKeys(scenario, runs, usual)];
  expect(judged.map(({ subject }) => subject)).toEqual(findings);
});

test("to tune, a split with a loss is no nearer to working than a split alone", () => {
  const [split, both] = [1, 0.99].map((share) => {
    const { scenario, runs } = reportWith(times(2, { "recovery.split": 4e10, "dissemination.delivered": share }));
    return judgeHealth(scenario, runs)[0].excess;
  });
  expect(both).toBeGreaterThanOrEqual(split);
});

test.each([
  [1, []],
  [5, [0]],
])("beside a cheaper side that is split in %i of 5 seeds, the best are %j", (count, best) => {
  const split = times(5).map((_, seed) => ({ [wire]: 5e5, ...(seed < count && { "recovery.split": 4e10 }) }));
  expect(bestIn(standingAmong({ whole: times(5), split }))).toEqual(best);
});

test("a working side does not fall short of a broken one", () => {
  const broken = { "dissemination.delivered": 0.7, "readable.keys": 3 };
  expect(verdictsOn(times(5, { "readable.growth": 120 }), times(5, broken)).best).toEqual([0]);
});

test.each([{ pause: 3 }, { partition: halves }])(
  "%j in every round loses nothing in the last",
  { tags: "slow" },
  (fault) => {
    const workload = [{ key: "k:{seq}", from: 1, at: "3 s", every: "1 s", size: "10 B" }];
    const faults = [{ at: "5 s", every: "10 s", for: "4 s", ...fault }];
    for (const duration of ["26 s", "28 s", "29.1 s"])
      expect(metricsOf({ ...line, version: 2, duration, workload, faults })).toEqual([]);
  },
);

test("a protocol without connections or views is split by a late fault that never ends", async () => {
  const protocol = { name: "mute", start: () => ({ publish() {}, receive() {} }) };
  const fields = { name: "x", duration: "60 s", cluster: { nodes: 4 }, network: { sites: { latency: "1 ms" } } };
  const { metrics } = await simulate(defineScenario({ ...fields, faults: [{ at: "59 s", pause: 3 }] }), { protocol });
  expect(metrics).toMatchObject({ connected: 0, "recovery.split": 1e9 });
});

test("a side that breaks an invariant wins nothing", () => {
  const verdicts = [{ subject: "invariants", met: false, finding: "the nodes differ" }];
  const { standing } = sideBySide([
    { name: "right", report: reportWith(times(5)) },
    { name: "wrong", report: { ...reportWith(times(5, { [wire]: 5e5 })), verdicts } },
  ]);
  expect([bestIn(standing), winnersIn(standing, wire)]).toEqual([[0], []]);
});

test.each([
  [5, true],
  [4, true],
  [3, false],
  [1, false],
])("tune allows that %i of 8 keys have arrived on average: %s", (keys, isAllowed) => {
  const [usual, late] = [8, keys].map((count) =>
    reportWith(times(5, { "readable.keys": count, "readable.pending": 8 - count })),
  );
  expect(judgeKeys(usual.scenario, late.runs, usual.runs).length === 0).toBe(isAllowed);
});

test.for([1e9, 3600e9])("a slow protocol with a timer of %d ns has its losses", async (delay) => {
  const start = (host) => {
    const tick = () => host.after(delay, tick);
    tick();
    return {
      publish: (item) => host.send(2, item, { bytes: 20, items: [item] }),
      receive: (from, item) => host.deliver(item, from),
    };
  };
  const fields = { name: "x", duration: "10 s", cluster: { nodes: 3 }, network: { sites: { latency: "1 ms" } } };
  const protocol = { name: "hourly", period: () => 3600e9, start };
  const { metrics } = await simulate(defineScenario({ ...fields, workload: [once("k", "5 s")] }), { protocol });
  expect(metrics).toMatchObject({ "dissemination.delivered": 0.5, "dissemination.undecided": 0 });
});
