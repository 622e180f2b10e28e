import { describe, expect, test } from "vitest";
import { inputLines, thresholdLines } from "../../../src/report/check/baseline.ts";
import { compareToBaseline, misfitOf, seedsToCheck } from "../../../src/report/check/baseline-comparison.ts";
import { parseBaselineTable, serializeBaselineTable, shortRecord } from "../../../src/report/check/baseline-table.ts";
import { changedInputs, changedKeys, sectionDigests } from "../../../src/report/check/inputs.ts";
import { gateRecord } from "../../../src/report/check/threshold/gate.ts";
import { reportedScenario } from "../../../src/report/run/reported-scenario.ts";
import { scenarioOf } from "../../measure/support.ts";
import { makeRecord, makeRun } from "../make-records.ts";
import { bytes, gateOn, recordOf, seeds, time } from "./support.ts";

describe("the baseline of a threshold", () => {
  const columns = {
    ...{ [bytes]: [1000, 1001, 1001], [time]: [1, null, ">2"], "dissemination.t99.max": [3, 3, 3] },
    ...{ "infos.bytes.a": [1, undefined, undefined], "hops.max": [">4", 4, 4], "bytes.crossSite": [5, 5, 5] },
  };
  const { runs, means } = gateRecord(recordOf(columns), gateOn(bytes));

  test("keeps for each seed only the scorecard's metrics, with the maximum of a median", () => {
    const kept = Object.entries(runs[0].metrics).filter(([, value]) => value !== null);
    expect(Object.fromEntries(kept)).toEqual({
      [bytes]: 1000,
      [time]: 1,
      "dissemination.t99.max": 3,
      "bytes.crossSite": 5,
    });
    expect(runs.map(({ censored }) => censored)).toEqual([undefined, undefined, [time]]);
    expect(gateRecord(recordOf(columns), gateOn(), ["hops.max"]).runs[0].metrics["hops.max"]).toBe(4);
  });

  test("has rounded means, in which an unsent key counts as 0 and a missing time does not", () => {
    expect(means).toMatchObject({ [bytes]: 1001, [time]: 1.5, "infos.bytes.a": 0.333333333, "bytes.total": null });
    expect(means["hops.max"]).toBeUndefined();
  });

  test("shows its means with their units", () =>
    expect(thresholdLines([], { [bytes]: 512, "hops.max": 4, [time]: null }).slice(1, 4)).toEqual([
      "  bytes.wire: 512 # 512 B",
      "  hops.max: 4",
      `  ${time}: null`,
    ]));
});

describe("a table of baselines", () => {
  const head = `scenario seed settings fingerprint events ${bytes} ${time}`;
  const table = parseBaselineTable(`# note\n\n${head}\r\n a 1 s f 9  10 >20\na 2 s g 8 11 -\nb\n`);

  test("has censored values, missing values and scenarios to record", () => {
    expect(table.records.get("a").runs).toMatchObject([
      { seed: 1, fingerprint: "f", course: { events: 9 }, metrics: { [bytes]: 10, [time]: 20 }, censored: [time] },
      { seed: 2, fingerprint: "g", course: { events: 8 }, metrics: { [bytes]: 11, [time]: null } },
    ]);
    expect(table.records.get("b").runs).toEqual([]);
    expect(parseBaselineTable(serializeBaselineTable(table))).toEqual(table);
  });

  test("holds only the metrics of its header", () =>
    expect(shortRecord(recordOf({ [bytes]: [1], "hops.max": [2] }), table).runs[0].metrics).toEqual({
      [bytes]: 1,
      [time]: null,
    }));

  test.each([
    ["", /first columns/],
    ["seed scenario", /first columns/],
    [`${head}\na 1 s f 9 10`, /line 2 /],
    [`${head}\n\na 1 s f 9 10 x`, /line 3 /],
    [`# format: gossipsim-baseline-table/99\n${head}`, /newer/],
  ])("is refused, and not overwritten, as %j", (text, message) =>
    expect(() => parseBaselineTable(text)).toThrow(
      expect.objectContaining({ message: expect.stringMatching(message), isReplaceable: false }),
    ),
  );
});

describe("a scenario and its baseline", () => {
  const recorded = (count) => recordOf({ [bytes]: seeds(count, 1) });
  const [free, fixed] = [gateOn(bytes), { ...gateOn(bytes), hasFixedSeeds: true }];
  const short = gateRecord(recorded(20), free);

  test("run the recorded seeds only if the gate chose them", () =>
    expect([undefined, fixed, free].map((gate) => seedsToCheck({ seeds: [7], gate }, recorded(2)))).toEqual([
      [7],
      [7],
      [1, 2],
    ]));

  test.each([
    [null, [1, 2], undefined, recorded(2)],
    [null, [1, 2], fixed, recorded(2)],
    [null, [1], free, short],
    ["recorded with the seeds 1, 2, 3, 4, 5, but has 1, 2, 3, 4, 5, 7", [1, 2, 3, 4, 5, 7], undefined, recorded(5)],
    ["recorded with the seeds 1 to 20, but has 1", [1], fixed, short],
    ["recorded with the seeds 1 to 20, but has 2", [2], free, short],
    ["recorded with too few seeds for a threshold", [1], free, recorded(19)],
    ["recorded without hops.max", [1], gateOn(bytes, "hops.max"), short],
    ["recorded for a threshold, with too few metrics for a check without one", [1], undefined, short],
  ])("have the misfit %s", (misfit, seeds, gate, baseline) =>
    expect(misfitOf({ seeds, gate }, baseline, "has")).toBe(misfit),
  );
});

describe("changed inputs", () => {
  const inputs = { gossipsim: "1.0.0", settings: { network: "1", host: "1" } };
  const withCode = { ...inputs, modules: { "a.mjs": "1" }, packages: { ws: "8.1.0 x", ms: "2.0.0 x" } };

  test("are named", () => {
    const packages = { ws: "8.2.0 y", ms: "2.0.0 y", qs: "6.0.0 z" };
    const after = { gossipsim: "1.1.0", settings: { network: "2", host: "1" }, modules: {}, packages };
    expect(changedInputs(withCode, after)).toEqual([
      "settings (network)",
      "module a.mjs",
      "package ws (8.1.0 → 8.2.0)",
      "package ms (its files or dependencies)",
      "package qs (none → 6.0.0)",
      "gossipsim (1.0.0 → 1.1.0)",
    ]);
    expect([changedInputs(withCode, inputs), changedInputs(inputs, withCode)]).toEqual([[], []]);
    expect(inputLines(inputs).join()).not.toMatch(/modules|packages/);
  });

  test.each([
    ["gossipsim itself", { inputs }, { inputs }],
    ["gossipsim itself, or something that a module loads", { inputs: withCode }, { inputs: withCode, settings: "x" }],
    ["gossipsim itself, or something that a module loads", { inputs: withCode }, { inputs }],
    ["a module", { inputs: withCode }, { inputs, settings: "x" }],
    ["settings or their defaults", { inputs }, { settings: "x" }],
    ["settings, their defaults, or a module", {}, { inputs: withCode, settings: "x" }],
  ])("fall back on %s", (cause, before, after) => {
    const [baseline, current] = [recordOf({ [bytes]: [1] }, before), recordOf({ [bytes]: [2] }, after)];
    expect(compareToBaseline(baseline, current, { tolerances: [] }).changedInputs).toEqual([cause]);
    expect(compareToBaseline(current, current, { tolerances: [] }).changedInputs).toEqual([]);
  });

  test("leave out a digest that one side does not know", () => {
    const [unknown, none, some] = [{ startDelay: null }, {}, { startDelay: "1" }];
    expect([changedKeys(unknown, some), changedKeys(some, unknown), changedKeys(unknown, none)].flat()).toEqual([]);
    expect(changedKeys(none, some)).toEqual(["startDelay"]);
  });

  test("blame only the section that was edited", () => {
    const usual = { duration: "60 s", cluster: { nodes: 3 } };
    const digests = (fields) => sectionDigests(reportedScenario(scenarioOf({ ...usual, ...fields })));
    expect(changedKeys(digests({}), digests({ protocol: { maxHops: 9 }, name: "b" }))).toEqual(["protocol"]);
  });
});

describe("with the same events", () => {
  const old = { inputs: { gossipsim: "0.3.0", settings: {} } };

  test.each([
    ["another version", old, "same"],
    ["the same version", { inputs: { gossipsim: "0.4.0", settings: {} } }, "changed"],
    ["a table", {}, "same"],
    ["a table with other settings", { settings: "x" }, "changed"],
  ])("a metric that differs from that of %s", (_, fields, verdict) => {
    const record = (value) => makeRecord(makeRun(1, { [bytes]: value }), makeRun(2, { [bytes]: 2 * value }));
    const current = { ...record(2), inputs: { gossipsim: "0.4.0", settings: {} } };
    expect(compareToBaseline({ ...record(1), ...fields }, current, { tolerances: [] }).verdict).toBe(verdict);
  });
});
