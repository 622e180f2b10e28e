import { describe, expect, test } from "vitest";
import { whyUnconverged } from "../../../src/report/run/causes/causes.ts";
import { runRemarks } from "../../../src/report/run/causes/remarks.ts";
import { remarkRows } from "../../../src/report/run/summary/rows.ts";
import { reportOf } from "../../report/simulated-report.ts";

const busy = 'key: "note:{seq}", from: 1, every: 25 ms';
const moderate = 'key: "note:{seq}", from: 1, every: 125 ms';
const lan = "preset: memberlist-lan";

const cluster = (protocol: string, load: string, more = "") =>
  reportOf(`duration: 22 s
protocol: { retransmitMult: 3, ${protocol} }
cluster: { nodes: 3, start: { within: 100 ms, order: ids } }
network: { sites: { latency: 0.5 ms } }
workload: [{ at: 2 s, size: 380 B, ${load} }]
${more}`);

describe("memberlist's broadcast queue", { tags: "slow" }, () => {
  test("has the length and the load that follow from the rates, in every seed", () => {
    for (const { metrics } of cluster(lan, busy, "seeds: 3").runs) {
      // 40 updates a second are sent 3 times, 3 to a packet, but 5 rounds a second have only 2 peers each.
      expect(Math.abs(metrics["protocol.queueOverload"]! - 4)).toBeLessThan(0.21);
      // The least transmitted go first, so hardly any of the 801 is ever done.
      expect(Math.abs(metrics["protocol.queueLength"]! - 790)).toBeLessThan(12);
    }
  });

  test.each([
    [lan, busy],
    [lan, 'key: "note:{node}:{seq}", from: all, every: 50 ms'],
    ["preset: memberlist-wan", busy],
    ["preset: memberlist-local", 'key: "note:{seq}", from: 1, every: 15 ms'],
    ["preset: consul-lan", busy],
    ["preset: consul-wan", busy],
    ["preset: dskit, udpBufferSize: 1400 B, pushPullInterval: 0 s", busy],
  ])("is the cause with { %s } and { %s }, and the advice cures it", (protocol, load) => {
    const report = cluster(protocol, load);
    const [, advice] = /overloaded: the broadcast queue of node \d never drains.*`protocol\.(.*)` keeps up/.exec(
      whyUnconverged(report)!,
    )!;
    expect(remarkRows(report).join()).not.toContain("queue");
    const { metrics } = cluster(`${protocol}, ${advice}`, load).runs[0]!;
    expect(metrics["protocol.queueOverload"]).toBe(0);
    expect(metrics["protocol.queueLength"]).toBeLessThan(20);
    expect(metrics["dissemination.delivered"]).toBeGreaterThan(0.99);
  });

  test.each(["partition: [[3], [1, 2]]", "pause: 3"])("is still the cause after a brief { %s }", (fault) => {
    const report = cluster(lan, busy, `faults: [{ at: 2 s, for: 1 s, ${fault} }]`);
    expect(whyUnconverged(report)).toMatch(/the broadcast queue of node \d never drains/);
  });

  test.each([
    ["a load of 80 %", lan, moderate, ""],
    ["updates that replace each other", lan, "key: note, from: 1, every: 10 ms", ""],
    ["dskit's large packets", "preset: dskit", busy, ""],
    ["a partition", `${lan}, gossipToTheDeadTime: 1 s`, moderate, "faults: [{ at: 5 s, partition: [[1], [2, 3]] }]"],
  ])("is not blamed for %s", (_, protocol, load, more) => {
    const report = cluster(protocol, load, more);
    expect([whyUnconverged(report), ...runRemarks(report)].join()).not.toContain("queue");
  });
});

describe("overload", { tags: "slow" }, () => {
  const isOverloaded = (protocol: string, nodes: number, workload: string, more = "") =>
    reportOf(`version: 2
duration: 40 s
nodes: ${nodes}
protocol: { ${protocol} }
network: { latency: 1 ms }
workload: [${workload}]
${more}`).runs[0]!.metrics.overloaded === 1;
  const events = '{ key: "e:{node}:{seq}", every: 1 s, size: 200 B }';
  const loads = (every: string, size: string) => `{ key: "load:{node}", every: ${every}, size: ${size} }`;
  const bursts = (when: string, count: number) =>
    `{ key: "b:{seq}", from: 1, ${when}, size: 300 B, burst: { count: ${count}, spacing: 1 ms } }`;

  test.each([
    [`${lan}, retransmitMult: 8, gossipInterval: 400 ms`, true],
    [`${lan}, retransmitMult: 8, gossipInterval: 100 ms`, false],
    ["preset: serf-lan, gossipInterval: 800 ms", true],
    ["preset: serf-lan", false],
  ])("of eight nodes with { %s } that deliver everything: %s", (protocol, expected) => {
    expect(isOverloaded(protocol, 8, events)).toBe(expected);
  });

  test("is a queue that never drains, even if new values replace the old ones and so bound it", () => {
    expect(isOverloaded(lan, 60, loads("2 s", "200 B"))).toBe(true);
  });

  test.each([
    ["keys that replace their last values, within the capacity", 60, loads("10 s", "200 B"), ""],
    ["one burst beside a light workload", 8, `${loads("2 s", "64 B")}, ${bursts("at: 20 s", 1000)}`, ""],
    ["bursts that drain in between", 8, bursts("every: 17 s", 150), ""],
    ["a partition", 8, events, "faults: [{ at: 10 s, for: 20 s, partition: [[1], [2, 3, 4, 5, 6, 7, 8]] }]"],
  ])("is not %s", (_, nodes, workload, more) => {
    expect(isOverloaded(lan, nodes, workload, more)).toBe(false);
  });
});
