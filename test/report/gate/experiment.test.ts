import { describe, expect, test } from "vitest";
import { htmlOf } from "../../../src/report/blocks/blocks.ts";
import { compareToBaseline } from "../../../src/report/check/baseline-comparison.ts";
import { checkScorecard } from "../../../src/report/check/check-scorecard.ts";
import { failsCheck, stateOf } from "../../../src/report/check/checked.ts";
import { checkedGithub } from "../../../src/report/check/github.ts";
import { headline } from "../../../src/report/check/headline.ts";
import { checkedJson } from "../../../src/report/check/json.ts";
import { checkedJunit } from "../../../src/report/check/junit.ts";
import { checkedMarkdown } from "../../../src/report/check/markdown.ts";
import { formatBandwidth } from "../../../src/report/check/overview.ts";
import { checkPage } from "../../../src/report/check/page.ts";
import { checkedText } from "../../../src/report/check/text.ts";
import { headlineMetrics } from "../../../src/scenario/expect/threshold.ts";
import { checkedWith, checks, delivered, gateOn, recordOf, seeds } from "./support.ts";

type Values = Record<string, number | null | undefined | (number | null)[]>;

const gate = { ...gateOn(...headlineMetrics), isDefault: true };
const [cost, background] = ["bytes.wirePerUpdate", "bytes.backgroundWireRate"];
const usual: Values = {
  ...{ "bytes.wire": 1e6, "bytes.total": 1e6, [delivered]: 1, [background]: 100, [cost]: 500, [`${cost}.a`]: 500 },
  ...{ "dissemination.t99.p50": 1e6, "dissemination.t99.iqm": 1e6, "workload.kinds": 1, "workload.updates": 100 },
};

/** Twenty seeds with the usual values, except for `values`. `undefined` removes a column. */
function side(values: Values, settings: object, gossipsim: string) {
  const columns = Object.entries({ ...usual, ...values })
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => [name, Array.isArray(value) ? value : seeds(20, value)]);
  return recordOf(Object.fromEntries(columns), { inputs: { gossipsim, settings, modules: {} } });
}

/** A check after an edit to these sections of the scenario. */
function edited(sections: string[], values: Values, { recordedBy = "0.8.0", recorded = {}, ...rules } = {}) {
  const digests = (digest: string) => Object.fromEntries(sections.map((section) => [section, digest]));
  const [before, after] = [side(recorded, digests("a"), recordedBy), side(values, digests("b"), "0.8.0")];
  return checkedWith(compareToBaseline(before, after, { tolerances: [], gate, ...rules }));
}

const longer = { "bytes.wire": 2e6, "bytes.total": 2e6, "workload.updates": 200 };
const renamed = { [`${cost}.a`]: undefined, [`${cost}.b`]: 500 };
const dearer = { [cost]: 600, [`${cost}.a`]: 600 };

test.each([
  [["duration"], longer, "times (duration)"],
  [["measure", "warmup", "stop"], {}, "times (warmup, measure, stop)"],
  [["faults"], { [background]: 50 }, "faults"],
  [["startDelay"], {}, "start delays"],
  [["workload"], renamed, "keys (new: b; gone: a)"],
  [[], { "dissemination.t99.p50.c": 1e6 }, "keys (new: c)"],
  [["duration", "faults"], { ...longer, ...renamed }, "times (duration), its faults and its keys (new: b; gone: a)"],
])("an edit to %j is another experiment, and is named (%#)", (sections, values, words) => {
  const checked = edited(sections, values);
  expect(headline(checked)).toBe(`the experiment changed in its ${words}; record again if that is intended`);
  expect([stateOf(checked, "none"), failsCheck(checked, "none")]).toEqual(["record again", true]);
});

test.each([
  [["cluster", "faults"], "ok"],
  [["cluster", "startDelay"], "ok"],
  [["cluster", "faults", "faultTimes"], "record again"],
])("in another cluster, only the times of faults make another experiment: %j", (sections, state) =>
  expect(stateOf(edited(sections, { [cost]: 501 }), "none")).toBe(state),
);

test("other sizes, nodes, networks and protocols are the same experiment", () => {
  const sections = ["workload", "cluster", "network", "host", "protocol"];
  expect([{ [cost]: 501 }, dearer].map((values) => stateOf(edited(sections, values), "none"))).toEqual([
    "ok",
    "failed",
  ]);
});

test.each([
  [4, "ok"],
  [5, "record again"],
])("a key that %i of twenty seeds publish is %s, whether it comes or goes", (count, state) => {
  const rare = { "dissemination.t99.p50.c": seeds(20, null, ...seeds(count, 1e6)) };
  const both = [edited([], rare), edited([], {}, { recorded: rare })];
  expect(both.map((checked) => stateOf(checked, "none"))).toEqual([state, state]);
});

test("if only the keys differ, a row that fails is reported first", () => {
  const checked = edited([], { ...renamed, [background]: 120 });
  expect(stateOf(checked, "none")).toBe("failed");
  expect(headline(checked)).toMatch(/^worse by more than 5 %: background \+20 %; .*new: b; gone: a.*record again/);
});

test.each([
  ["a total that grew with the window", longer],
  ["fewer updates", { "workload.updates": 50 }],
  ["dearer background", { [background]: 120 }],
  ["dearer updates", { ...longer, ...dearer }],
  ["a lower share delivered", { ...longer, [delivered]: 0.9 }],
])("with another duration, %s asks for a new baseline, whichever version recorded it", (_, values) => {
  for (const recordedBy of ["0.7.0", "0.8.0", "1.0.0"])
    expect(stateOf(edited(["duration"], values, { recordedBy }), "none")).toBe("record again");
});

test("keys that a baseline does not list are no change", () => {
  const recorded = { "dissemination.t99.iqm": undefined, [cost]: undefined, [`${cost}.a`]: undefined };
  expect(stateOf(edited([], {}, { recordedBy: "0.6.0", recorded }), "none")).toBe("ok");
});

test.each(["0.7.0", "0.8.0"])("a cluster that has broken fails as such against a baseline of %s", (recordedBy) => {
  const defect = { metric: "running", words: "all nodes are down", seeds: seeds(20, 0).map((_, index) => index + 1) };
  const checked = edited(["faults"], { "bytes.wire": 2e6 }, { recordedBy, defects: [defect] });
  expect(stateOf(checked, "none")).toBe("failed");
  expect(headline(checked)).toBe("broken: all nodes are down; the experiment changed in its faults");
});

describe("every output", () => {
  const outputs = (all, recording) => [
    checkedText(all, recording),
    checkedMarkdown(all, recording),
    checkedJunit(all, recording),
    checkedGithub(all, recording),
    checkedJson(all, recording),
    htmlOf(checkPage(all, recording).body).text,
  ];
  const marks = [/^RECORD AGAIN/m, /check failed/, /<failure/, /^::error/, /"outcome": "changed"/, /is-failed/];

  test("says record again, and agrees with the exit code", () => {
    const checked = edited(["duration"], longer);
    for (const all of [[checked], [checks.same, checked]]) {
      const texts = outputs(all, "none");
      for (const text of texts) expect(text).toMatch(/changed in its times \(duration\); record again/);
      for (const [index, text] of texts.entries()) expect(text).toMatch(marks[index]);
    }
    expect(failsCheck(checked, "none")).toBe(true);
  });

  test("asks for nothing once the baseline is recorded", () => {
    for (const text of outputs([edited(["duration"], longer)], "done"))
      expect(text).not.toMatch(/record again|<failure|::error/i);
  });

  test("says in JSON what changed", () =>
    expect(JSON.parse(checkedJson([edited(["duration"], renamed)], "none")).scenarios[0].baseline).toMatchObject({
      ...{ verdict: "changed", gate: { result: "undecided", lapses: [] } },
      experiment: { times: ["duration"], faults: [], newKeys: ["b"], missingKeys: ["a"] },
    }));

  test("leaves totals over another window out of the table and of the sum", () => {
    const checked = edited(["duration"], longer);
    expect(checkedText([checked], "none")).not.toMatch(/wire bytes|payload|updates published/);
    expect(formatBandwidth([checks.same, checked])).toBe("unchanged at 100 B on the wire");
  });
});

describe("the table of a failure", () => {
  const times = ["dissemination.t99.p99", "catchUp.max", "detection.dead.max", "detection.connections.max"];
  const primary = [delivered, "dissemination.t99.iqm", cost, background, "bytes.wire", "bytes.total"];
  const recorded = { ...Object.fromEntries(times.map((name) => [name, 100])), "bytes.perNode.max": 100 };
  const cardOf = (values: Values) => checkScorecard(edited([], { ...recorded, ...values }, { recorded }).comparison);
  const others = (values: Values): string[] => {
    const shown = cardOf(values).rows.flatMap(({ metric, isDetail }) => (isDetail ? [] : metric));
    expect(shown).toEqual(expect.arrayContaining(primary));
    return shown.filter((name) => !primary.includes(name));
  };

  test("has the primary rows, and the three others that grew most", () => {
    const slower = Object.fromEntries(times.map((name, index) => [name, 150 + 10 * index]));
    expect(others(slower)).toEqual(times.slice(1));
    expect(cardOf(slower).footnotes).toContain("also worse: 1 secondary row (--verbose)");
    const verbose = checkedText([edited([], slower, { recorded })], "none", true);
    expect(verbose.match(/worse \(/g)).toHaveLength(4);
    expect(verbose).not.toContain("--verbose");
  });

  test("has the row of a lapse, however much more the others grew", () => {
    const slower = Object.fromEntries(times.map((name) => [name, 200]));
    expect(others({ ...slower, "workload.updates": 80 })).toContain("workload.updates");
  });

  test.each([
    [130, []],
    [150, ["bytes.perNode.max"]],
  ])("has a secondary row at %i %% beside a primary one at 120 %% only if it tells more", (value, names) =>
    expect(others({ ...dearer, "bytes.perNode.max": value })).toEqual(names),
  );
});
