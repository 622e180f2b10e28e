import { describe, expect, test } from "vitest";
import { compareToBaseline } from "../../../src/report/check/baseline-comparison.ts";
import { failingMetrics, failsCheck, hasDetails, stateOf, subjectLines } from "../../../src/report/check/checked.ts";
import { detailsOf } from "../../../src/report/check/details.ts";
import { headline } from "../../../src/report/check/headline.ts";
import { checkedJunit } from "../../../src/report/check/junit.ts";
import { checkedMarkdown } from "../../../src/report/check/markdown.ts";
import { overallOf } from "../../../src/report/check/overall.ts";
import { deliveryCaveat, formatBandwidth, overviewOf, worstFirst } from "../../../src/report/check/overview.ts";
import { checkedText } from "../../../src/report/check/text.ts";
import { formatMoreSeeds, outlierLines, sensitivityLines } from "../../../src/report/check/threshold/text.ts";
import {
  alike,
  bytes,
  checkedWith,
  checks,
  delivered,
  exact,
  fromHundred,
  gated,
  gateOn,
  noisy,
  payload,
  recordOf,
  seeds,
  time,
} from "./support.ts";

test.each([
  ["same", "ok", false, "as before", false],
  ["within", "ok", false, "updated", false],
  ["better", "improved", false, "updated", false],
  ["worse", "failed", true, "updated", false],
  ["undecided", "undecided", false, "updated", false],
  ["strict", "undecided", true, "updated", false],
  ["violated", "violated", true, "violated", true],
  ["failed", "failed", true, "failed", true],
  ["unrecorded", "ok", false, "new", false],
  ["tolerated", "tolerated", false, "updated", false],
  ["more seeds", "ok", false, "updated", false],
  ["redefined", "ok", false, "updated", false],
])("%s is %s (fails: %s), and with --update %s (fails: %s)", (name, ...expected) => {
  const checked = checks[name];
  expect(["none", "done"].flatMap((mode) => [stateOf(checked, mode), failsCheck(checked, mode)])).toEqual(expected);
  expect(hasDetails(checked)).toBe(!["same", "unrecorded", "more seeds"].includes(name));
  // Every reporter agrees with the exit code.
  for (const mode of ["none", "done"]) {
    expect(/<failure|<error/.test(checkedJunit([checked], mode))).toBe(failsCheck(checked, mode));
    expect(checkedMarkdown([checked], mode).includes("check failed")).toBe(failsCheck(checked, mode));
  }
});

function adviceOf(checked, recording) {
  const { commands, verdict } = detailsOf(checked, recording);
  return [...commands, ...verdict.filter((line) => /^(?:to decide|this |recorded|too noisy)/.test(line))];
}

test.each(Object.keys(checks))("%s has its table first, and at most three sentences after it", (name) => {
  const { comparison } = checks[name];
  const partial = comparison && { ...comparison, unpaired: ["hops.max"] };
  for (const mode of ["none", "done"])
    for (const checked of [checks[name], { ...checks[name], comparison: partial }]) {
      const below = checkedText([checked], mode).split("\n\n").at(-1).trim().split("\n");
      expect(below.filter((line) => !/^ +(?:replay|accept): /.test(line)).length).toBeLessThan(4);
      const [comment] = checkedMarkdown([checked], mode).split("<details>");
      expect((comment.match(/^- /gm) ?? []).length).toBeLessThan(4);
      expect(comment).not.toMatch(/^- .*^\|/ms);
    }
});

describe("advice", () => {
  const withInputs = (value, network) => recordOf({ [bytes]: [value] }, { inputs: { settings: { network } } });
  const afterEdit = (network) =>
    checkedWith(compareToBaseline(withInputs(100, "a"), withInputs(101, network), { tolerances: [] }));
  const withOutlier = gated(
    { [time]: seeds(20, 100), [bytes]: seeds(20, 100) },
    { [time]: seeds(20, 120), [bytes]: seeds(20, 100, 100, 100, 900) },
  );

  test.each([
    ["a pass", checks.within, []],
    ["a regression", checks.worse, ["REPLAY 2", "accept: RECORD"]],
    ["an outlier", checkedWith(withOutlier), ["REPLAY 3", "accept"]],
    ["--set", { ...checks.worse, commands: { ...checks.worse.commands, record: null } }, ["REPLAY 2"]],
    ["a violation", checks.violated, ["REPLAY 1"]],
    ["an improvement", checks.better, ["accept: RECORD"]],
    ["few noisy seeds", checks.undecided, ["REPLAY 2", "remove `seeds`"]],
    ["twenty noisy seeds", checkedWith(fromHundred(100, 140, 140, 140)), ["REPLAY 1", "record more seeds"]],
    ["unfinished seeds", checkedWith(gated({ [time]: [">5"] }, { [time]: [">4"] })), ["final value"]],
    ["a redefinition", checks.redefined, ["accept: RECORD"]],
    ["a small change", afterEdit("a"), ["only noise"]],
    ["a small change that the settings explain", afterEdit("b"), ["^this check is exact; .*threshold"]],
    ["a large change", checkedWith(payload(130)), []],
  ])("on %s", (_, checked, patterns) => {
    expect(adviceOf(checked, "none")).toEqual(patterns.map((pattern) => expect.stringMatching(pattern)));
    expect(adviceOf(checked, "done")).toEqual([]);
  });
});

describe("the headline", () => {
  const infos = (size) =>
    alike(2, { "bytes.total": size, "bytes.infos": size, "infos.bytes.load": size, "bytes.perNode.max": size });
  const grown = (metric) => gated(infos(100), infos(120), gateOn(metric));
  const startUp = (value) => alike(2, { "membership.time": value });

  test.each([
    ["no regression beyond the threshold of 5 %", "different", fromHundred(101)],
    [
      "no regression beyond the threshold of 5 %; baseline.metrics gates no bytes",
      "different",
      gated({ [time]: [100, 100] }, { [time]: [101, 101] }),
    ],
    ["better by more than 5 %: wire bytes -20 %", "better", fromHundred(80)],
    ["cannot tell at a threshold of 5 %: wire bytes +10 %", "different", noisy],
    ["far worse in seed 1: wire bytes +40 %", "worse", fromHundred(100, 900)],
    ["far worse in seeds 1, 2, 3, 4: wire bytes +160 %", "worse", fromHundred(100, ...seeds(4, 900))],
    ["worse by more than 5 %: wire bytes +800 %", "worse", fromHundred(900)],
    ["far worse in seeds 1, 2, 3, 4 and 1 more: wire bytes +200 %", "worse", fromHundred(100, ...seeds(5, 900))],
    ["worse by more than 5 %: payload +20 %; most in infos (load)", "worse", grown("bytes.total")],
    ["worse by more than 5 %: busiest node's payload +20 %", "worse", grown("bytes.perNode.max")],
    ["other events, with the same metrics", "different", { ...payload(101), changes: [] }],
    ["the same events as recorded", "different", checks.redefined.comparison],
    ["better: wire bytes -20 %", "better", exact({ [bytes]: [100, 100] }, { [bytes]: [80, 80] })],
    ["different: wire bytes +20 %", "different", exact({ [bytes]: [100] }, { [bytes]: [120] })],
    ["better: start-up never → 1 ns", "better", exact(startUp(null), startUp(1))],
    [
      "a trade-off: payload +20 %, median update -50 %",
      "a trade-off",
      exact({ "bytes.total": [100, 100], [time]: [2, 2] }, { "bytes.total": [120, 120], [time]: [1, 1] }),
    ],
  ])("%s", (text, overall, comparison) =>
    expect([headline(checkedWith(comparison)), overallOf(comparison)]).toEqual([text, overall]),
  );

  test("has the sources of bytes among its details only if they moved beyond the threshold", () => {
    const sources = (size) =>
      detailsOf(checkedWith(gated(infos(100), infos(size))), "none")
        .more.filter((line) => line.startsWith("payload bytes"))
        .join();
    expect([sources(101), sources(120)]).toEqual(["", expect.stringContaining("load")]);
  });
});

test.each([
  // The differences have a standard error of 1, and t is 127.3.
  [[200, 200], [219, 221], "undecided: 200 B → 220 B (+10 % ± 63.7 %)"],
  [[0, 0, 0, 0], [0, 0, 5, 5], "worse: 2 outliers: 0 B → 2.5"],
  [[0, 0], [5, 5], "worse: 0 B → 5 B"],
  [[7, null], [7, null], "ok (unfinished seeds: 1 → 1): 7 B → 7 B"],
  [[7], [null], "worse (unfinished seeds: 0 → 1): 7 B → –"],
  [[null], [null], "no value: – → –"],
])("the JUnit case of %j against %j", (before, after, message) =>
  expect(checkedJunit([checkedWith(gated({ [bytes]: before }, { [bytes]: after }))], "none")).toContain(message),
);

test("outliers are listed beside the worst recorded seed", () =>
  expect(outlierLines(fromHundred(100, null, 900).gate.metrics[0])).toEqual([
    expect.stringMatching(/no value in seed 1.* 900 B in seed 2; the worst recorded seed had 100 B$/),
  ]));

describe("a recording", () => {
  const quiet = { metric: bytes, detectable: 0.06, seedsNeeded: 20, isTooNoisy: false, unfinished: 0 };
  const loud = (metric, seedsNeeded) => ({ ...quiet, metric, seedsNeeded, isTooNoisy: true });

  test.each([
    [20, [quiet], ["^recorded 20 seeds; reliably detects a regression of 6 % in bytes.wire$"]],
    [19, [quiet], ["19 seeds", "so few seeds"]],
    [20, [{ ...quiet, detectable: null, unfinished: 3 }], ["20 seeds$", "no final value in 3 of 20"]],
    [20, [quiet, loud("a", 30), loud("b", 1000)], ["recorded", "threshold: a, b; set seeds: 1000"]],
    [20, [loud("a", 30), loud(time, 1010)], ["recorded", "too noisy.*hardly help.*raise the threshold"]],
    [
      20,
      [quiet, { ...loud(time, 1010), isUnresolvable: true }],
      ["6 % in bytes.wire$", `only if clearly worse: ${time}$`],
    ],
    [20, [{ ...loud(time, 1010), isUnresolvable: true }], ["20 seeds$", "too noisy.*hardly help"]],
  ])("of %i seeds says what it can detect (%#)", (count, all, patterns) =>
    expect(sensitivityLines(all, count)).toEqual(patterns.map((pattern) => expect.stringMatching(pattern))),
  );

  test("names the noisiest metric", () => {
    const sensitivity = [quiet, loud("b", 90), loud("c", 30), { ...loud("d", 900), isUnresolvable: true }];
    const checked = { ...checks.same, sensitivity };
    expect(formatMoreSeeds(sensitivity, 90)).toContain("noise in b;");
    expect(overviewOf([checked], "done")[0].note).toBe("too noisy for its threshold");
    expect(checkedText([checked], "done")).toContain("set seeds: 90");
    expect(adviceOf(checked, "withheld")).toEqual([]);
  });
});

describe("the overview", () => {
  test("puts regressions before improvements, each by size", () => {
    const all = [100, 90, 110, 50, 120].map((size) => checkedWith(payload(size), { name: size }));
    const hidden = checkedWith(exact({ [bytes]: [100] }, { [bytes]: [101] }), { name: "hidden" });
    expect(worstFirst([...all, hidden]).map(({ name }) => name)).toEqual([120, 110, "hidden", 50, 90, 100]);
  });

  test.each([
    ["strict", "fails with --strict"],
    ["undecided", ""],
    ["redefined", "same events, redefined metrics"],
    ["worse", ""],
  ])("explains %s where its columns do not", (name, note) =>
    expect(overviewOf([checks[name]], "none")[0].note).toBe(note),
  );

  test.each([
    [[100], "unchanged at 100 B on the wire"],
    [[150], "100 B → 150 B on the wire (+50 %)"],
    [[150, 50, 100], "300 B → 300 B on the wire (±0 %); up in 1 and down in 1 of 3 scenarios"],
    [[50, 100], "200 B → 150 B on the wire (-25 %); down in 1 of 2 scenarios"],
  ])("sums the bytes %j", (sizes, text) => {
    const all = sizes.map((size) => checkedWith(exact({ [bytes]: [100] }, { [bytes]: [size] })));
    expect(formatBandwidth([checks.failed, ...all])).toBe(text);
  });

  test("names the scenarios of each subject only if there are several", () => {
    const all = ["x", "x", "y"].map((subject, name) => ({ name, subject }));
    expect(subjectLines(all.slice(0, 2))).toEqual(["simulated: x"]);
    expect(subjectLines(all)).toEqual(["simulated: x (0, 1)", "simulated: y (2)"]);
  });
});

describe("a cluster that publishes less", () => {
  const run = (published, total, kinds = { "workload.kinds": [1, 1] }) => ({
    ...{ "bytes.total": [total, total], "dissemination.delivered": [1, 1], "dissemination.incomplete": [0, 0] },
    ...{ "dissemination.published": [published, published], "dissemination.complete": [published, published] },
    ...kinds,
  });

  test("gets a caveat only beside a saving", () => {
    const checked = [50, 100, 150].map((total) => checkedWith(exact(run(100, 100), run(50, total))));
    expect(checked.map((one) => deliveryCaveat(one) !== null)).toEqual([true, false, false]);
    expect(checked.map((one) => headline(one).includes(" less"))).toEqual([true, false, false]);
  });

  test("has not improved", () => {
    const against = (before) => gated(before, run(50, 50), gateOn("bytes.total")).gate.result;
    expect([run(100, 100), run(100, 100, {})].map(against)).toEqual(["ok", "ok"]);
  });
});

test("under a threshold, each change has the direction of its own metric's result", () => {
  const columns = (wire, total, median) => alike(3, { [bytes]: wire, "bytes.total": total, [time]: median });
  const comparison = gated(columns(100, 100, 100), columns(120, 101, 50));
  const changes = comparison.changes.map(({ metric, direction, isTolerated }) => [metric.name, direction, isTolerated]);
  expect(changes.sort()).toEqual([
    ["bytes.total", "neither", true],
    [bytes, "worse", false],
    [time, "better", false],
  ]);
  expect(overallOf(comparison)).toBe("worse");
});

test("a violation is followed by a change only if that fails too", () =>
  expect(
    [null, fromHundred(101), fromHundred(120)].map((comparison) => headline({ ...checks.violated, comparison })),
  ).toEqual(["violates x", "violates x", "violates x; worse by more than 5 %: wire bytes +20 %"]));

test.each([
  ["steady.wirePerSecond", 120, [0, 9, null], "undecided", "~ 120 B/s"],
  ["steady.wirePerSecond", 120, [0, 0, 0], "worse", "120 B/s"],
  ["steady.wirePerSecond", 101, [0, 9, null], "ok", "~ 101 B/s"],
  [bytes, 120, [0, 9, null], "worse", "120 B"],
])("%s at %i per cent, with steady.needs of %j, is %s and shown as %s", (name, value, needs, result, text) => {
  const comparison = gated({ [name]: seeds(3, 100) }, { [name]: seeds(3, value), "steady.needs": needs });
  const row = detailsOf(checkedWith(comparison), "none").scorecard.rows.find(({ metric }) => metric === name);
  expect([comparison.gate.result, row.cells[1].text]).toEqual([result, text]);
  expect(row.notes[0].includes("%")).toBe(result !== "ok");
});

test("a loss that the baseline had too is noted after the regression, or alone", () => {
  const run = (size) => ({
    ...{ [bytes]: [size, size], "dissemination.delivered": [0.5, 0.5], "dissemination.incomplete": [5, 5] },
    ...{ "dissemination.published": [10, 10], "dissemination.complete": [5, 5] },
  });
  const note = (size) =>
    overviewOf([checkedWith(gated(run(100), run(size), gateOn(bytes)), { current: recordOf(run(size)) })], "none")[0]
      .note;
  expect(note(101)).toContain("10 of 20 updates");
  expect(note(120)).toBe(`worse by more than 5 %: wire bytes +20 %; ${note(101)}`);
});

test("--strict fails no scenario that passes, and still names the metrics of a regression", () => {
  const [within, better, worse] = ["within", "better", "worse"].map((name) => ({ ...checks[name], isStrict: true }));
  expect([within, better, worse].map((one) => failsCheck(one, "none"))).toEqual([false, false, true]);
  expect(failingMetrics(worse, "none").map(({ metric }) => metric.name)).toEqual([bytes]);
});

test("the headline and the seed to replay come from the metric that failed, not from one that passed", () => {
  const before = { [time]: seeds(20, 100), [bytes]: seeds(20, 100) };
  const checked = checkedWith(gated(before, { [time]: seeds(20, 100, 101), [bytes]: seeds(20, 120, 119, 121) }));
  expect(headline(checked)).toBe("worse by more than 5 %: wire bytes +20 %");
  expect(detailsOf(checked, "none").commands[0]).toBe("replay: REPLAY 2");
});

test.each([[[time, bytes]], [["steady.wirePerSecond"]]])("a gate on %j is not said to gate no bytes", (names) => {
  const columns = (value) => Object.fromEntries(names.map((name) => [name, seeds(3, value)]));
  expect(headline(checkedWith(gated(columns(100), columns(101))))).toBe("no regression beyond the threshold of 5 %");
});

test.each([
  [[], "no baseline to compare with"],
  [[true], "meets its expectations"],
  [[true, false, false, false], "violates e1 and 2 more expectations"],
])("without a baseline, expectations met as %j give: %s", (results, text) => {
  const expectations = results.map((met, index) => ({ label: `e${index}`, met, words: "" }));
  expect(headline({ ...checks.unrecorded, expectations })).toBe(text);
});

test("a repair is named beside the bytes that it costs, before any larger gain", () => {
  const comparison = exact(
    { [delivered]: [0.625], [bytes]: [100], [time]: [100] },
    { [delivered]: [1], [bytes]: [150], [time]: [1] },
  );
  expect(headline(checkedWith(comparison))).toBe("different: wire bytes +50 %, delivered +60 %");
});

test("a baseline that lacks a row passes, and recording it again updates it", () => {
  const before = recordOf({ [bytes]: [1] });
  const runs = before.runs.map((run) => ({ ...run, metrics: { ...run.metrics, "bytes.wirePerSecondPerNode.max": 1 } }));
  const checked = checkedWith(compareToBaseline(before, { ...before, runs }, { gate: gateOn(bytes) }));
  expect(checked.comparison.verdict).toBe("same");
  expect([stateOf(checked, "none"), stateOf(checked, "done")]).toEqual(["ok", "updated"]);
  expect(checked.comparison.unpaired).toEqual(["bytes.wirePerSecondPerNode.max"]);
});

test("the short table has the row that the headline names", () =>
  expect(checkedText([checkedWith(payload(120))], "none")).toMatch(/payload +100 B +120 B +\+20 %\n/));

test("outliers do not hide which key grew", () => {
  const columns = (sizes) => ({ "bytes.total": sizes, "bytes.infos": sizes, "infos.bytes.load": sizes });
  const comparison = gated(columns(seeds(20, 100)), columns(seeds(20, 100, 900)), gateOn("bytes.total"));
  const text = checkedText([checkedWith(comparison)], "none", true);
  expect(text).toMatch(/most in infos \(load\)\n.*\n.*900 B in seed 1/);
});

test.each([
  [[1, 1, 0.9], true],
  [[1, 1, 0.8], false],
  [[0.99, 0.99, 0.99], false],
])("membership that falls to %j passes only if it may be chance, and its mean is within 5 %%: %s", (shares, passes) => {
  const run = (values) => ({ [delivered]: seeds(3, 1), "membership.share": values });
  expect(gated(run(seeds(3, 1)), run(shares), gateOn(delivered)).gate.result === "ok").toBe(passes);
});

test("a row that has tripled is named even if the check passes", () => {
  const run = (value) => ({ [bytes]: seeds(3, 100), [time]: seeds(3, value) });
  expect(headline(checkedWith(gated(run(100), run(300), gateOn(bytes))))).toBe(
    "passes, although median update +200 % (not in baseline.metrics)",
  );
});
