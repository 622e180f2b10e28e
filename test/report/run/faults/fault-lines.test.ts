import { describe, expect, test } from "vitest";
import { millisecond, second } from "../../../../src/kernel/time.ts";
import { htmlOf, markdownOf } from "../../../../src/report/blocks/blocks.ts";
import {
  faultLines,
  formatImpact,
  occurrenceLines,
  sentenceOf,
} from "../../../../src/report/run/faults/fault-lines.ts";
import { runPage } from "../../../../src/report/run/summary/page.ts";
import { briefSummary, terminalSummary } from "../../../../src/report/run/summary/terminal.ts";
import { reportOf } from "../../simulated-report.ts";

/** A line of four nodes, 10 ms apart, with a version from node 1 twice a second. */
const line = (faults: string, more = "duration: 40 s") =>
  reportOf(`${more}
cluster: { nodes: 4, overlay: line }
network: { sites: { latency: 10 ms } }
protocol: { preset: cockroach-2.1, clientsInterval: off }
workload: [{ key: x, from: 1, every: 500 ms, size: 100 B }]
faults: [${faults}]`);

const sentences = (report: ReturnType<typeof reportOf>) => faultLines(report).map(sentenceOf);
const impactOf = (report: ReturnType<typeof reportOf>) => report.runs[0]!.measurements.faults[0]!.impact!;

describe("what a fault did", () => {
  test("a crash closes connections one latency later, and cuts off the end of a line for good", () => {
    const report = line("{ at: 10 s, crash: [3] }");
    const { detection, cutOff } = impactOf(report);
    expect(detection).toMatchObject({ severs: true, connections: 2 });
    expect(detection.time! / millisecond).toBeCloseTo(10, 0);
    expect(cutOff).toEqual({ nodes: 1, longest: 30 * second, atEnd: [4] });
    expect(sentences(report)[0]).toMatch(
      /^at 10 s, crash of node 3, until the end: connections closed after 10(\.\d)? ms; 1 live node still cut off at the end, for > 30 s; update times did not recover/,
    );
  });

  test("a partition that ends before any timeout cuts off for exactly its length, and all recovers", () => {
    const report = line("{ at: 10 s, partition: [[1, 2, 3], [4]], for: 1 s }");
    expect(impactOf(report).cutOff).toEqual({ nodes: 1, longest: second, atEnd: [] });
    expect(sentences(report)[0]).toMatch(
      /for 1 s: connections not closed by all peers while it lasted; 1 live node cut off for 1 s; update times recovered, traffic recovered$/,
    );
  });

  test("lasting latency breaks nothing, and time does not recover", () => {
    const report = line("{ at: 10 s, degrade: { nodes: all, latency: x5 } }");
    const { before, after } = impactOf(report).spread;
    expect([before, after].map((time) => Math.round(time! / (10 * millisecond)))).toEqual([3, 15]);
    expect(sentences(report)[0]).toMatch(
      /until the end: no live node cut off; .*update times did not recover \(p75 30/,
    );
    expect(faultLines(report)[0]?.isLasting).toBe(true);
  });

  test.each([
    ["{ at: 10 s, stop: [4], restart: 2 s }", /^at 10 s, stop of node 4, for 2 s: connections closed after /],
    [
      "{ at: 10 s, powerOff: [4] }",
      /: connections closed after [\d.]+ s; no live node cut off; .*traffic stayed lower/,
    ],
    [
      "{ at: 10 s, pause: [2], for: 12 s }",
      /pause of node 2, for 12 s: connections closed after [\d.]+ s; .* cut off for (up to )?1\d/,
    ],
    ["{ at: 10 s, partition: { from: 1, to: 2 }, for: 2 s }", /one way, .*1 live node cut off for 2 s/],
    ["{ at: 10 s, linkDown: { nodes: 1 }, for: 2 s }", /link down .*1 live node cut off for 2 s/],
    ["{ at: 10 s, degrade: { nodes: 1, loss: 100 % }, for: 2 s }", /1 live node cut off for 2 s/],
    ["{ at: 10 s, slow: { node: 2, factor: x2 }, for: 2 s }", /slow node 2, .*no live node cut off/],
    ["{ at: 10 s, clock: { node: 2, offset: 5 ms } }", /clock of node 2 .*update times recovered, traffic recovered/],
    [
      "{ at: 10 s, upgrade: { to: cockroach-2.1 }, each: 3 s, drain: 0 s, restart: 1 s }",
      /^4 times .*all nodes .* in turn/,
    ],
    [
      "{ at: 10 s, crash: { random: 1 }, restart: 1 s, every: 4 s, times: 3 }",
      /^3 times from 10 s to 18 s, crash of node/,
    ],
    [
      "{ at: { random: [10 s, 11 s] }, crash: [4], restart: 1 s }",
      /^at 1[01]\.\d s, crash of node 4, for 1 s: connections closed/,
    ],
    [
      "{ at: 10 s, until: 25 s, churn: { every: 2 s, down: 1 s } }",
      /^\d+ times from .*crash of .*: connections closed within /,
    ],
  ])("%s has one line", (fault, expected) => {
    expect(sentences(line(fault))).toEqual([expect.stringMatching(expected)]);
  });

  test("a recurring fault also lists each time, and several seeds show the worst", () => {
    const fault = "{ at: 10 s, crash: { random: 1 }, restart: 1 s, every: 4 s, times: 3 }";
    expect(occurrenceLines(line(fault)).map(({ what }) => what.split(",")[0])).toEqual([
      "at 10 s",
      "at 14 s",
      "at 18 s",
    ]);
    expect(sentences(line(fault, "duration: 30 s\nseeds: 3"))[0]).toContain("(seed 1); worst of 3 seeds: ");
  });

  test("of several seeds, the latest closing and the highest traffic count, which is a lasting effect", () => {
    const [fault] = line("{ at: 10 s, crash: [4], restart: 1 s }").runs[0]!.measurements.faults;
    const seeds = [1, 3, 2].map((factor) => {
      const detection = { ...fault.impact.detection, time: factor * second };
      return [{ ...fault, impact: { ...fault.impact, detection, wire: { before: 100, after: 100 * factor } } }];
    });
    const { effects, isLasting } = formatImpact(seeds);
    expect(effects.join("; ")).toMatch(/^connections closed within 3 s; .*traffic stayed higher \(3\.00\s×\)$/);
    expect(isLasting).toBe(true);
  });

  test("a later fault is not charged to an earlier one", () => {
    const [crash, partition] = sentences(
      line("{ at: 6 s, crash: [4] }, { at: 25 s, partition: [[1], [2, 3]], for: 2 s }"),
    );
    expect(crash).toContain("no live node cut off");
    expect(partition).toContain("1 live node cut off for 2 s");
  });

  test("a lost region is named as the scenario names it, with the values of the metrics, in every summary", () => {
    const report = reportOf(`duration: 80 s
cluster:
  groups: [{ name: a, nodes: 3, site: eu }, { name: b, nodes: 3, site: us }, { name: c, nodes: 2, site: ap }]
  join: { nodes: [1, 4, 7] }
network: { sites: { names: [eu, us, ap], latency: 20 ms } }
workload: [{ use: { version: cockroach-2.1, rangeReplicas: 3 } }]
faults: [{ at: 10 s, powerOff: [eu] }]`);
    const { metrics, measurements } = report.runs[0]!;
    const { detection, traffic } = impactOf(report);
    expect(detection.time).toBe(metrics["detection.connections.max"]);
    expect(traffic.after).toBe(metrics["steady.bytesPerSecond"]);
    expect(traffic.after! / traffic.before!).toBe(metrics["recovery.bytes"]);
    expect(measurements.bytes.steady?.from).toBeGreaterThanOrEqual(10 * second);
    const { what, effects } = faultLines(report)[0]!;
    expect(what).toBe("at 10 s, power off at eu, until the end");
    const { body } = runPage(report, { recording: null, pictures: [], command: null });
    const texts = [briefSummary(report, 100, []), terminalSummary(report, 100), markdownOf(body), htmlOf(body).text];
    for (const text of texts)
      for (const part of [what, ...effects])
        expect(text.replace(/<\/?span[^>]*>/g, "").replace(/\s+/g, " ")).toContain(part);
  });
});
