import { describe, expect, test } from "vitest";
import { Simulation } from "../../../src/library/simulation.ts";
import { keyClassesOf } from "../../../src/measure/updates/measured-keys.ts";
import { deliveryGapOf } from "../../../src/report/compare/delivery-gap.ts";
import { sideBySide } from "../../../src/report/compare/sides.ts";
import { terminalSummary } from "../../../src/report/run/summary/terminal.ts";
import { parseScenario } from "../../../src/scenario/parse.ts";
import { reportOf, scenarioOf } from "../support.ts";

const item = (key: string, more = {}) => ({ key, from: 1, at: "3 s", size: "8 B", ...more });
const small = { duration: "5 s", cluster: { nodes: 3 } };
const summaryOf = (fields) => terminalSummary(reportOf(fields), 1000);
const sidesOf = (sides) =>
  sideBySide(Object.entries(sides).map(([name, fields]) => ({ name, report: reportOf(fields) })));
const winnerIn = ({ scorecard, standing }, row: string) => {
  const { metric } = scorecard.rows.find(({ label, isDetail }) => label === row && !isDetail);
  return standing.regressions.find(({ row, isClear }) => row?.metric === metric && isClear)?.winner.name;
};

describe("the user's keys", () => {
  test("are those of the workload's forms, and never the protocol's", () => {
    const workload = [{ use: "cockroach-25.4" }, item("{site}:{node}"), item("a.b{seq}"), item("sentinel")];
    const network = { sites: { names: ["eu", "us"], latency: "1 ms" } };
    const { isUsers, prefixOf } = keyClassesOf(scenarioOf({ ...small, network, workload }));
    const keys = ["eu:1", "node:1", "store:1", "a.b12", "axb12", "sentinel"];
    expect(keys.filter(isUsers)).toEqual(["eu:1", "a.b12"]);
    expect(["a.b12", "eu:1"].map(prefixOf)).toEqual(["a.b*", "eu"]);
  });

  test("include those of a recording and of an application, beside background traffic", () => {
    const workload = [{ use: "cockroach-25.4" }, { replay: "r.csv" }, { module: "./app.mjs" }];
    const files = { "r.csv": "time,node,key,size\n3 s,1,job7,8 B\n4 s,2,job8,8 B\n" };
    const { keys, published } = reportOf({ ...small, workload }, files).measurements.dissemination;
    expect([keys, published]).toEqual([["job*", "load:*"], 2 + 3 * 2]);
  });

  test("never give way to housekeeping if an application publishes none, so no limit on updates is met", () => {
    const silent = { ...small, workload: [{ module: "./app.mjs", options: { every: "1 h" } }] };
    const limits = {
      "dissemination.published": { min: 1 },
      "dissemination.delivered": { min: "100 %" },
      "dissemination.incomplete": { max: 0 },
      "dissemination.t99": { max: "1 s", from: "1 s" },
      "readable.keys": { min: 1 },
    };
    const { metrics, measurements, verdicts } = reportOf({ ...silent, expect: limits });
    expect(metrics).toMatchObject({ "dissemination.published": 0, "dissemination.t99.p50": null, "readable.keys": 0 });
    expect(verdicts.map(({ met }) => met)).toEqual(Array(5).fill(false));
    expect(measurements.expected.map(({ note }) => note)).toEqual(Array(5).fill("the application published nothing"));

    const ofWatcher = {
      "membership.share": { min: "100 %" },
      "dissemination.published": { max: 0 },
      "dissemination.deliveries": { max: 0 },
      "dissemination.delivered": { min: "100 %", keys: "node:*" },
    };
    const watched = reportOf({ ...silent, expect: ofWatcher });
    expect(watched.verdicts.map(({ met }) => met)).toEqual(Array(4).fill(true));
  });

  test("give way to housekeeping in a stepped run only if the test brings no application", async () => {
    const published = async (options: object) => {
      const simulation = await Simulation.start(
        { cluster: { nodes: 2 }, network: { sites: { latency: "1 ms" } } },
        options,
      );
      await simulation.advance("6 s");
      return (await simulation.stop()).metrics["dissemination.published"];
    };
    expect(await published({})).toBeGreaterThan(0);
    expect(await published({ app() {} })).toBe(0);
  });

  test("measure.keys chooses others, and changes neither events nor bytes", () => {
    const [own, nodes, all] = [{}, { keys: ["node:*"] }, { keys: "*" }].map((measure) =>
      reportOf({ ...small, workload: [item("x")], measure }),
    );
    const keys = [own, nodes, all].map(({ measurements }) => measurements.dissemination.keys);
    expect(keys).toEqual([["x"], ["node:*"], undefined]);
    expect(all.metrics["dissemination.published"]).toBeGreaterThan(1 + nodes.metrics["dissemination.published"]);
    // Only the split into updates and background follows the keys.
    const counted = ({ costs: _, perSecond: { updates: __, ...series }, ...rest }) => ({ ...rest, series });
    expect(all.fingerprint).toBe(own.fingerprint);
    expect(counted(all.measurements.bytes)).toEqual(counted(own.measurements.bytes));
    const { workload, infosByKey } = own.measurements.bytes;
    expect(workload).toBe(infosByKey.find(({ key }) => key === "x").bytes);
    expect(() => scenarioOf({ ...small, workload: [item("config")], measure: { keys: "confg" } })).toThrow(
      /measure.keys: no key of this scenario fits "confg".*config/,
    );
  });

  test("are named as far as they are measured, and so are those that were never published", () => {
    const workload = [item("load:{node}", { from: "all" }), item("config")];
    expect(summaryOf({ ...small, workload, measure: { keys: "load:2" } })).toContain("; updates of load:2\n");
    expect(summaryOf({ ...small, workload, faults: [{ crash: 1, at: "2.5 s" }] })).toMatch(
      /; updates of load:\*\n[\s\S]* not published in the measured time: config\n/,
    );
  });

  test("--set takes a pattern without quotes", () => {
    const text = JSON.stringify({ name: "a", ...small, network: { sites: { latency: "1 ms" } } });
    const { measure } = parseScenario({ file: "a.yaml", text, read: () => "", overrides: ["measure.keys=*"] });
    expect(measure.keys).toEqual(["*"]);
  });

  test("{seq} never repeats a key, whoever publishes it", () => {
    const workload = [item("m:{seq}", { from: "all", every: "1.5 s" }), item("m:{seq}")];
    const expectation = { "dissemination.published": [1, 7].map((seq) => ({ keys: `m:${seq}`, min: 1, max: 1 })) };
    const { metrics, verdicts } = reportOf({ ...small, workload, expect: expectation });
    expect([metrics["dissemination.deliveries"], ...verdicts.map(({ met }) => met)]).toEqual([14, true, true]);
  });
});

describe("the headline", () => {
  test.each([
    ["10 ms", 45],
    ["20 ms", 85],
  ])("follows the workload and not the start, with batches of %s", (batchDelay, time) => {
    const { metrics } = reportOf({
      duration: "20 s",
      protocol: { preset: "cockroach-25.4", batchDelay },
      cluster: { nodes: 12 },
      workload: [item("sentinel", { at: "0 s" }), item("config", { size: "200 B", from: 2, at: "10 s", every: "4 s" })],
    });
    expect(metrics["dissemination.t99.p50"] / 1e6).toBeCloseTo(time, 0);
  });

  const push = (overlay: string, ...more: object[]) => ({
    duration: "8 s",
    seeds: 5,
    cluster: { nodes: 16, overlay },
    network: { sites: { latency: "5 ms" }, host: { up: "20 Mbit/s", down: "20 Mbit/s" } },
    workload: [item("app:config", { at: "6.3 s", size: "200 KiB" }), ...more],
  });
  const frequent = item("app:load:{node}", { at: "2 s", every: "200 ms" });

  test("ranks a tree above a star whose hub must send 15 copies", { tags: "slow" }, () => {
    expect(winnerIn(sidesOf({ star: push("star"), tree: push("tree") }), "update time")).toBe("tree");
  });

  test("has a row for each kind, so that a frequent one cannot hide a slow one", { tags: "slow" }, () => {
    // 15 × 200 KiB at 20 Mbit/s take 1.23 s, without headers.
    expect(summaryOf(push("star", frequent))).toMatch(
      /update time, app:config +1\.[23]\d s.*\n +median update, app:load:\* +[\d.]+ ms\n/,
    );
    const sides = sidesOf({ star: push("star", frequent), tree: push("tree", frequent) });
    expect(winnerIn(sides, "update time, app:config")).toBe("tree");
    expect(winnerIn(sides, "median update, app:load:*")).toBe("star");
    expect(sides.standing.best).toEqual([]);
  });

  test("does not say that one protocol had less to deliver than another", () => {
    const side = (preset: string) => ({
      duration: "10 s",
      protocol: { preset },
      cluster: { nodes: 6 },
      workload: [item("status:{node}", { from: "all" })],
    });
    const [a, b] = ["cockroach-2.1", "memberlist-lan"].map((preset) => reportOf(side(preset)));
    expect([deliveryGapOf(a, b), deliveryGapOf(b, a)]).toEqual([null, null]);
  });
});
