import { describe, expect, test } from "vitest";
import { compareToBaseline, misfitOf, seedsToCheck } from "../../../src/report/check/baseline-comparison.ts";
import { parseBaselineTable, serializeBaselineTable, shortRecord } from "../../../src/report/check/baseline-table.ts";
import { inputLines, thresholdLines } from "../../../src/report/check/baseline-text.ts";
import { correctionsSince } from "../../../src/report/check/corrections.ts";
import { changedInputs, changedKeys, sectionDigests } from "../../../src/report/check/inputs.ts";
import { gateRecord } from "../../../src/report/check/threshold/gate.ts";
import { reportedScenario } from "../../../src/report/run/reported-scenario.ts";
import { parseScenario } from "../../../src/scenario/parse.ts";
import { makeRecord, makeRun } from "../make-records.ts";
import { bytes, gateOn, recordOf, seeds, time } from "./support.ts";

const network = { sites: { latency: "1 ms" } };
const scenarioOf = (fields) =>
  parseScenario({
    file: "a.yaml",
    text: JSON.stringify({ name: "a", duration: "60 s", cluster: { nodes: 3 }, network, ...fields }),
    read: () => "",
  });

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
    ["gossipsim (recorded before 0.3.0)", { isBefore03: true }, { inputs }],
  ])("fall back on %s", (cause, before, after) => {
    const [baseline, current] = [recordOf({ [bytes]: [1] }, before), recordOf({ [bytes]: [2] }, after)];
    expect(compareToBaseline(baseline, current, { tolerances: [] }).changedInputs).toEqual([cause]);
    expect(compareToBaseline(current, current, { tolerances: [] }).changedInputs).toEqual([]);
  });

  test("blame only the section that was edited", () => {
    const digests = (fields) => sectionDigests(reportedScenario(scenarioOf(fields)));
    expect(changedKeys(digests({}), digests({ protocol: { maxHops: 9 }, name: "b" }))).toEqual(["protocol"]);
  });
});

describe("corrections", () => {
  const since = (gossipsim, scenario = undefined) => correctionsSince({ inputs: { gossipsim }, runs: [] }, scenario);

  test.each([
    ["0.2.9", ["0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0"]],
    ["0.3.0", ["0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0"]],
    ["0.3.12", ["0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0"]],
    ["0.4.0", ["0.5.0", "0.6.0", "0.7.0", "0.8.0"]],
    ["0.5.0", ["0.6.0", "0.7.0", "0.8.0"]],
    ["0.6.0", ["0.7.0", "0.8.0"]],
    ["0.7.0", ["0.8.0"]],
    ["0.10.0", []],
  ])("after %s are those of %j", (version, releases) =>
    expect([...new Set(since(version).map(({ since }) => since))]).toEqual(releases),
  );

  const workload = [{ key: "a", from: 1, size: "1 B", every: "1 s" }];
  const faults = [{ at: "1 s", crash: [1] }];
  const application = { workload: [{ module: "app.mjs" }] };
  const preset = (preset) => ({ protocol: { preset } });
  const listedAt = (rtt) => ({ network: { sites: { table: `from,to,rtt\na,b,${rtt}\na,c,80\nb,c,80\n` } } });
  const flapping = { at: "1 s", for: "100 ms", every: "1 s", pause: 1 };
  const tree = (children, descriptors = "auto") => ({
    ...preset("cockroach-25.4"),
    cluster: { nodes: 300, overlay: { kind: "tree", children }, descriptors },
    network: { sites: { latency: "0.2 ms" } },
  });
  const degraded = (fields) => ({ faults: [...faults, { at: "2 s", degrade: { between: [1, 2], ...fields } }] });

  test.each([
    ["your own keys", { workload }, { workload, measure: { keys: "*" } }],
    ["the sentinel", { workload }, { workload, cluster: { nodes: 3, autoSentinel: false } }],
    ["TCP retransmits", { faults }, {}],
    ["TCP retransmits", { network: { ...network, loss: "1 %" } }, {}],
    ["busy node", preset("memberlist-lan"), {}],
    ["held back", degraded({ rate: "1 Mbit/s" }), degraded({ loss: "1 %" })],
    ["dskit", { ...preset("dskit"), faults }, preset("dskit")],
    ["dskit", { ...preset("dskit"), faults }, { faults }],
    ["wide tree", tree(100), tree(3)],
    ["wide tree", tree(100), tree(100, false)],
    ["wide tree", tree(100), { ...tree(100), ...preset("cockroach-23.1") }],
    ["send less", application, { workload }],
    ["forgets its peers", application, { ...application, host: { persistAddresses: true } }],
    ["members()", application, { workload }],
    ["library's repairs", { ...application, faults }, application],
    ["library's repairs", { ...application, faults }, { faults }],
    ["lists at 0", listedAt(0), listedAt(-1)],
    ["endless faults", { faults: [flapping] }, { faults: [{ ...flapping, times: 2 }] }],
    ["two roots", { ...application, faults }, application],
    ["never fired", { ...application, version: 2, warmup: "1 s" }, application],
    ["read alike", { network: { sites: { table: "from,to,rtt,loss\na,b,10,0.01\n" } } }, listedAt(10)],
    ["Consul", preset("consul-lan"), preset("memberlist-lan")],
  ])("about %s apply only to scenarios like %j", (words, affected, other) => {
    const applies = (fields) => since("0.3.0", scenarioOf(fields)).some(({ reason }) => reason.includes(words));
    expect([affected, other, {}].map(applies)).toEqual([true, false, false]);
  });

  const old = { inputs: { gossipsim: "0.3.0", settings: {} } };

  test.each([
    ["any metric of the same run in another version", bytes, old, "same"],
    ["no uncorrected metric after a change of settings", "bytes.total", { ...old, settings: "x" }, "changed"],
    ["a corrected metric of the same run in a table", time, {}, "same"],
    ["no other metric in a table", "bytes.total", {}, "changed"],
    ["nothing in a table with other settings", time, { settings: "x" }, "changed"],
  ])("excuse %s", (_, name, fields, verdict) => {
    const record = (value) => makeRecord(makeRun(1, { [name]: value }), makeRun(2, { [name]: 2 * value }));
    const current = { ...record(2), inputs: { gossipsim: "0.4.0", settings: {} } };
    expect(compareToBaseline({ ...record(1), ...fields }, current, { tolerances: [] }, scenarioOf({})).verdict).toBe(
      verdict,
    );
  });

  test.for([
    [{ "dissemination.delivered": 1 }, 0],
    [{ "dissemination.delivered": 0.9 }, 3],
    [{ "dissemination.delivered": 1, "dissemination.undecided": 3 }, 3],
  ])("of missed deliveries need a baseline with one: %j", ([metrics, count]) => {
    const baseline = { inputs: { gossipsim: "0.6.0" }, runs: [{ metrics }] };
    expect(correctionsSince(baseline, scenarioOf({ faults }))).toHaveLength(count);
  });

  test.for([0, 40e9])("of permanent splits apply where a baseline missed or shortened one: %d", (split) => {
    const baseline = { inputs: { gossipsim: "0.6.0" }, runs: [{ metrics: { connected: 0, "recovery.split": split } }] };
    expect(correctionsSince(baseline, scenarioOf({ faults })).map(({ since }) => since)).toEqual(["0.7.0", "0.8.0"]);
  });

  test.for([
    [{ faults }, true],
    [{ faults, cluster: { nodes: 3, overlay: "ring" } }, false],
    [{ faults, ...preset("memberlist-lan") }, false],
    [{}, false],
  ])("of culling need faults, and nodes that choose their own peers: %j", ([fields, applies]) => {
    const baseline = { inputs: { gossipsim: "0.6.0" }, runs: [{ metrics: { "steady.needs": 0 } }] };
    expect(correctionsSince(baseline, scenarioOf(fields)).some(({ reason }) => reason.includes("cull"))).toBe(applies);
  });

  test("excuse no event of the default scenario", () =>
    expect(since("0.3.0", scenarioOf({}))).toMatchObject([
      { reason: expect.stringContaining("open deliveries") },
      { changes: /^age\./ },
      { changes: /^(?:steady\.|recovery\.bytes)/ },
    ]));
});
