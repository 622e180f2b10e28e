import { describe, expect, test } from "vitest";
import { sumBy } from "../../../src/kernel/sum.ts";
import { faultLines, sentenceOf } from "../../../src/report/run/faults/fault-lines.ts";
import { namedBy } from "../../report/run/causes/named.ts";
import { s } from "../rig.ts";
import { measured, reportOf, scenarioOf } from "../support.ts";

const slow = { tags: "slow" };
const cockroach = { protocol: { preset: "cockroach-25.4" } };
const lan = { protocol: { preset: "memberlist-lan" }, cluster: { nodes: 5 }, duration: "40 s" };
const news = (key: string, from: number | string) => [{ key, from, at: "3 s", every: "1 s", size: "32 B" }];

test.for([10, 2])("a new node fetches 256 KiB as fast as its link of %i Mbit/s allows", (rate) => {
  const groups = [
    { name: "old", nodes: 2 },
    { name: "new", nodes: 1, startDelay: "3 s", host: { down: `${rate} Mbit/s` } },
  ];
  const { metrics, measurements } = reportOf({
    ...cockroach,
    duration: "6 s",
    cluster: { overlay: "star", groups },
    workload: [{ key: "state:{node}", from: "old", at: "0 s", size: "128 KiB" }],
    expect: { catchUp: ["new", "old"].map((nodes) => ({ nodes, max: "1 s" })) },
  });
  const transfer = ((8 * 256 * 1024) / (rate * 1e6)) * s;
  expect(metrics["catchUp.max"]).toBeGreaterThan(transfer);
  expect(metrics["catchUp.max"]).toBeLessThan(1.2 * transfer);
  expect(measurements.expected.map(({ value }) => value)).toEqual([metrics["catchUp.max"], null]);
});

test("the rates of the hub, and during a fault, are those of the packets sent", () => {
  const { recorded, measurements } = measured(
    scenarioOf({
      ...cockroach,
      duration: "10 s",
      cluster: { nodes: 4, overlay: "star" },
      workload: news("s:{node}", "all"),
      faults: [{ at: "4 s", crash: [3, 4], each: "2 s", restart: "1 s" }],
      expect: { "bytes.wirePerSecondPerNode": { nodes: 2, from: "2 s", to: "6 s", max: "1 KiB/s" } },
    }),
  );
  const rate = (from: number, to: number, sender?: number) =>
    sumBy(recorded.wire, ({ time, node, bytes }) =>
      time >= from * s && time < to * s && node === (sender ?? node) ? bytes : 0,
    ) /
    (to - from);
  expect(measurements.bytes).toMatchObject({ busiestNode: 1, wireRatePerNode: { max: rate(0, 10, 1) } });
  expect(measurements.expected[0].value).toBe(rate(2, 6, 2));
  expect(measurements.faults[1].impact.wire).toMatchObject({ during: rate(6, 7), sinceFirst: rate(4, 7) });
});

test("no node's rate exceeds its uplink", () => {
  const { metrics } = reportOf({
    ...cockroach,
    duration: "4 s",
    cluster: { nodes: 3, overlay: "star" },
    network: { sites: { latency: "1 ms" }, host: { up: "80 kbit/s" } },
    workload: [{ key: "big", from: 1, at: "1 s", size: "100 KiB" }],
  });
  expect(metrics["bytes.wirePerSecondPerNode.max"]).toBeLessThanOrEqual(10_000);
  expect(3 * 4 * metrics["bytes.wirePerSecondPerNode.mean"]).toBeCloseTo(metrics["bytes.wire"]);
});

test("a rate as the limit of a node's bytes names the metric to use", () => {
  expect(() => scenarioOf({ ...lan, expect: { "bytes.perNode.max": { max: "50 KiB/s" } } })).toThrow(
    "use bytes.wirePerSecondPerNode.max",
  );
});

describe.each(["cockroach-25.4", "gossipsim", "memberlist-lan"])("%s", (preset) => {
  test("a node that has crashed is down, with or without its memory", slow, () => {
    const [lost, kept] = ["lost", "kept"].map((memory) => {
      const faults = [{ at: "5.001 s", crash: 5, restart: "14 s", memory }];
      return reportOf({
        ...lan,
        protocol: { preset },
        duration: "20 s",
        measure: { to: "18 s" },
        workload: news("k", 2),
        faults,
      }).metrics;
    });
    const ofLiveNodes = Object.entries(lost).filter(([name]) =>
      /^(?:age|dissemination\.[ti]|steady\.bytes|detection\.(?:dead|conn))/.test(name),
    );
    expect(kept).toMatchObject(Object.fromEntries(ofLiveNodes));
  });
});

test("a cluster settles when the last node has declared the dead one dead", slow, () => {
  const { metrics } = reportOf({ ...lan, measure: { settle: "1 s" }, faults: [{ at: "10 s", powerOff: 5 }] });
  expect(metrics["settled.time"]).toBe(10 * s + metrics["detection.dead.max"]);
});

test.for([{ degrade: { nodes: 2, loss: "1 %" } }, { partition: [[2], "rest"] }])(
  "a later fault is not the cause of a split: %j",
  slow,
  (later) => {
    const faults = [
      { at: "33 s", ...later },
      { at: "20 s", stop: 1, drain: "1 s", restart: "2 s" },
    ];
    expect(namedBy(reportOf({ ...lan, workload: news("k", 2), faults }))).toMatchObject({
      faults: [],
      nodes: [1],
      settings: expect.arrayContaining(["cluster.join"]),
    });
  },
);

test("new updates are fast again, but those of a partition stay incomplete", slow, () => {
  const report = reportOf({
    ...lan,
    protocol: { module: "./flood.mjs" },
    cluster: { nodes: 3, overlay: "line" },
    workload: news("m:{seq}", 1),
    faults: [{ at: "15.5 s", for: "15 s", partition: [[3], "rest"] }],
  });
  expect(sentenceOf(faultLines(report)[0])).toMatch(/for 15 s: 15 updates stayed incomplete/);
  expect(report.metrics["recovery.dissemination"]).toBeNull();
});
