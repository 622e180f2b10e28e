import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { withProtocol } from "../../src/library/simulate.ts";
import { parseBaseline } from "../../src/report/check/baseline.ts";
import { migratedReport } from "../../src/report/migrations/old-reports.ts";
import { faultLines, sentenceOf } from "../../src/report/run/faults/fault-lines.ts";
import { readLayers } from "../../src/scenario/layers.ts";
import { completeStudy } from "../../src/scenario/parse.ts";
import { sweepFormat } from "../../src/studies/sweep/plan/sweep-journal.ts";
import { samples } from "./samples.ts";

const stored = (name: string) => readFileSync(join(samples, "2ff8eddb", name), "utf8");

describe("a scenario's `fault.noticed`", () => {
  const read = () => "export default () => {};";
  const studyOf = (fields: object) => {
    const naming = { expect: { "noticed after": { max: "1 s" } }, scorecard: ["fault.noticed"] };
    const text = JSON.stringify({ version: 2, nodes: 3, network: { latency: "1 ms" }, ...naming, ...fields });
    return completeStudy(readLayers({ file: "a.yaml", text, read }), read);
  };

  test.for([
    [{}, "fault.closed"],
    [{ protocol: "cockroach-2.1" }, "fault.closed"],
    [{ protocol: "gossipsim" }, "fault.noticed"],
    [{ protocol: "memberlist-lan" }, "fault.noticed"],
    [{ protocol: { module: "./a.mjs", membership: true } }, "fault.noticed"],
    [{ workload: [{ module: "./a.mjs" }] }, "fault.noticed"],
  ])("with %j is %s", ([fields, metric]) => {
    const { scenario } = studyOf({ ...fields, baseline: { threshold: "5 %", metrics: ["noticed after"] } });
    expect(scenario).toMatchObject({ expect: [{ metric }], scorecard: [metric], gate: { metrics: [metric] } });
  });

  test("is both in a sweep, which may vary the protocol", () => {
    const { sweep } = studyOf({ sweep: { protocol: ["cockroach-2.1", "gossipsim"], metrics: ["noticed after"] } });
    expect(sweep.metrics).toEqual(["fault.closed", "fault.noticed"]);
  });

  test("stays itself for a protocol that is given as code", () => {
    const protocol = { name: "own", membership: true, start: () => ({}) };
    expect(withProtocol("simulate", studyOf({}).scenario, { protocol }).expect).toMatchObject([
      { metric: "fault.noticed" },
    ]);
  });
});

describe("`fault.noticed` of CockroachDB's protocol in 0.8.0 is `fault.closed`", () => {
  const latency = 1e6;

  test("in a report", () => {
    const report = migratedReport(JSON.parse(stored("report.json")));
    const [{ metrics, measurements }] = report.runs;
    expect([metrics["fault.noticed"], metrics["fault.closed"]]).toEqual([undefined, latency]);
    expect(measurements.aroundFaults).toMatchObject({ noticed: null, closed: { value: latency } });
    expect(sentenceOf(faultLines(report)[0])).toContain("connections closed within 1 ms");
    expect(migratedReport(report)).toEqual(report);
  });

  test("unless the fault severed nothing", () => {
    const old = JSON.parse(stored("report.json").replaceAll(/"severs": ?true/g, '"severs":false'));
    expect(migratedReport(old).runs[0].metrics["fault.closed"]).toBeNull();
  });

  test("in a baseline", () => {
    const [{ metrics }] = parseBaseline(stored("baseline.yaml")).runs;
    expect([metrics["fault.noticed"], metrics["fault.closed"]]).toEqual([undefined, latency]);
  });

  test("in a threshold's baseline and a journal", () => {
    const line = JSON.parse(stored("sizes-sweep.journal").split("\n")[1].slice(9));
    for (const values of [parseBaseline(stored("threshold.yaml")).means, sweepFormat.read(line).metrics])
      expect(["fault.noticed" in values, "fault.closed" in values]).toEqual([false, true]);
  });
});
