import { expect, test } from "vitest";
import { causesOf, whyUnconverged } from "../../../../src/report/run/causes/causes.ts";
import { livePartsOf } from "../../../../src/report/run/causes/obstacles.ts";
import { rateWarnings } from "../../../../src/report/run/causes/unfinished.ts";
import { reportOf } from "../../../measure/support.ts";

const sites = { latency: "5 ms" };
const ring = { nodes: 12, join: "ring" };
const together = { listen: "early", ids: "at-start" };
const use = { use: "cockroach-2.1" };
const update = { key: "k", from: 1, at: "6 s", size: "9 B" };
const flood = [use, { ...update, at: "2 s", every: "100 ms", size: "4 KiB" }];
const split = {
  at: "5 s",
  partition: [
    [1, 2],
    [3, 4],
  ],
};
const twoSites = (rate: string) => ({ sites: { names: ["a", "b"], ...sites }, links: [{ between: ["a", "b"], rate }] });
const lists = (three: number[]) => ({ nodes: 4, join: { lists: { 1: [2], 2: [1], 3: three, 4: [3] } } });
const withLate = {
  groups: [
    { name: "a", nodes: 2 },
    { name: "b", nodes: 3, startDelay: "11.99 s" },
  ],
};

test.each([
  ["listen: early, ids: at-start", { duration: "3 s", cluster: ring }, { cluster: { ...ring, start: together } }],
  ["or try a longer `duration`", { duration: "3 s", cluster: ring }, { duration: "30 s" }],
  [
    "peers that have not started",
    { duration: "1 s", cluster: { ...ring, start: { ids: "at-start" } } },
    { cluster: { ...ring, start: together } },
  ],
  [
    "try a longer `duration`",
    { duration: "20 ms", cluster: { nodes: 9, start: { within: "0 s", ids: "at-start" } } },
    { duration: "12 s" },
  ],
  [
    "try a longer `stop.settle`",
    { stop: { when: "membership", settle: "1 s" } },
    { stop: { when: "membership", settle: "8 s" } },
  ],
  ["had not started by the end", { cluster: withLate }, { duration: "25 s" }],
  ["do not know each other (`cluster.join`)", { cluster: lists([4]) }, { cluster: lists([1]) }],
  [
    "name more nodes in `cluster.join`",
    { duration: "30 s", cluster: { nodes: 4, start: together }, faults: [{ at: "0 s", crash: 1 }] },
    { cluster: { nodes: 4, start: together, join: { first: 3 } } },
  ],
  [
    "its join list has only node 1, so name more nodes in `cluster.join`",
    {
      duration: "90 s",
      network: { sites: { names: ["a", "b", "c"], ...sites } },
      host: { persistAddresses: false },
      faults: [{ at: "5 s", crash: 1, restart: "20 s" }],
    },
    { cluster: { nodes: 4, join: { first: 3 } } },
  ],
  [
    "`cluster.overlay` has no other path",
    { cluster: { nodes: 4, overlay: "line" }, faults: [{ at: "3 s", crash: 2 }] },
    { cluster: { nodes: 4, overlay: "ring" } },
  ],
  ["`faults.0.for` would end it", { faults: [split] }, { faults: [{ ...split, for: "1 s" }] }],
  ["every node was down (`faults`)", { faults: [{ at: "5 s", crash: "all" }] }, { faults: [] }],
  [
    "`network.keepalive.silence`",
    {
      network: { sites: { latency: "900 ms" }, keepalive: { heartbeat: "200 ms", silence: "500 ms" } },
      duration: "40 s",
    },
    { network: { sites: { latency: "900 ms" }, keepalive: { heartbeat: "200 ms", silence: "6 s" } } },
  ],
  ["`network.loss`", { network: { sites, loss: "70 %" } }, { network: { sites } }],
  [
    "`network.connectTimeout`",
    { network: { sites: { latency: "300 ms" }, connectTimeout: "500 ms" } },
    { network: { sites: { latency: "300 ms" } } },
  ],
  [
    "the handshake's 2 round trips of up to 2.2 s exceed `network.connectTimeout` (4 s)",
    { duration: "40 s", network: { sites: { latency: "1.1 s" }, connectTimeout: "4 s" } },
    { network: { sites: { latency: "1.1 s" }, connectTimeout: "5 s" } },
  ],
  [
    "for the remaining 1 min; its join list has only node 1",
    {
      duration: "100 s",
      cluster: { nodes: 9 },
      network: { sites: { names: ["a", "b", "c"], latency: "40 ms" } },
      host: { persistAddresses: false },
      workload: [{ key: "load:{node}", from: "all", every: "10 s", size: "64 B" }],
      faults: [{ at: "20 s", crash: 1, restart: "20 s" }],
    },
    { cluster: { nodes: 9, join: { first: 3 } } },
  ],
  [
    "its publisher, node 3, lost it in the crash of node 3, and did not publish it again",
    {
      duration: "30 s",
      cluster: { nodes: 4, overlay: "line", start: together },
      workload: [{ ...update, from: 3 }],
      faults: [
        { at: "5 s", crash: 4, restart: "4 s" },
        { at: "8 s", crash: 3, restart: "1 s" },
      ],
    },
    { workload: [{ ...update, from: 3, every: "5 s" }] },
  ],
  [
    "`cluster.autoSentinel: true`",
    { workload: [update], cluster: { nodes: 4, autoSentinel: false } },
    { cluster: { nodes: 4, autoSentinel: true } },
  ],
  [
    "before another node took it over",
    { duration: "11 s", workload: [], faults: [{ at: "3 s", crash: 1 }] },
    { duration: "40 s" },
  ],
  [
    "`rangeReplicas`",
    {
      duration: "40 s",
      cluster: { nodes: 5 },
      workload: [{ use: { version: use.use, rangeReplicas: 1 } }],
      faults: [{ at: "6 s", crash: 1 }],
    },
    { workload: [use] },
  ],
  ["`host.processing`", { workload: flood, host: { processing: { message: "400 ms" } } }, { host: {} }],
  [
    "(`ttl`)",
    { workload: [use, { ...update, from: 4, ttl: "1 ms" }] },
    { workload: [use, { ...update, from: 4, ttl: "1 s" }] },
  ],
  [
    "`protocol.joinRetryInterval`",
    {
      protocol: { preset: "consul-lan" },
      cluster: {
        groups: [
          { name: "server", nodes: 1, startDelay: "2 s" },
          { name: "clients", nodes: 3 },
        ],
      },
    },
    { protocol: { preset: "consul-lan", joinRetryInterval: "1 s" } },
  ],
  ["`measure.deadline`", { measure: { deadline: "1 ms" } }, { measure: { deadline: "3 s" } }],
  [
    "Serf allows 512 B",
    {
      protocol: { preset: "consul-lan" },
      cluster: { nodes: 4, start: { order: "ids" } },
      workload: [{ ...update, size: "600 B" }],
    },
    { workload: [update] },
  ],
])("following the advice %j removes the problem", (advice, broken, remedy) => {
  const fields = { duration: "12 s", cluster: { nodes: 4 }, network: { sites }, ...broken };
  expect(causesOf(reportOf(fields)).join()).toContain(advice);
  const mended = reportOf({ ...fields, ...remedy });
  expect(whyUnconverged(mended)).toBeNull();
  expect(causesOf(mended).join()).not.toContain(advice);
});

test.each([
  ["`network.host.down`", { sites, host: { down: "200 kbit/s" } }, { sites }],
  ["the link from a to b", twoSites("200 kbit/s"), twoSites("1 Gbit/s")],
])("a lasting backlog is an overload, and the warning and the cause name %s", (name, network, remedy) => {
  const fields = { duration: "12 s", cluster: { nodes: 4 }, workload: flood };
  const report = reportOf({ ...fields, network });
  expect(rateWarnings(report).join()).toContain(name);
  expect(whyUnconverged(report)).toContain(name);
  expect(report.metrics.overloaded).toBe(1);
  expect(report.metrics["dissemination.late"]).toBeGreaterThan(0);
  expect(rateWarnings(reportOf({ ...fields, network: remedy })).join()).not.toContain(name);
});

test.each([2, 3, 4])("of equal parts, that of publisher %i is not the one that is cut off", (from) => {
  const { measurements } = reportOf({
    duration: "12 s",
    cluster: { nodes: 4, overlay: "star" },
    workload: [{ ...update, from }],
    faults: [{ at: "5 s", crash: 1 }],
  });
  expect(measurements.faults[0].impact.cutOff.atEnd).toEqual([2, 3, 4].filter((node) => node !== from));
});

test("a cluster that ends split is not called connected for the links that servers still hold", () => {
  const report = reportOf({
    duration: "8 s",
    cluster: { nodes: 3, overlay: "line", start: together },
    faults: [{ at: "7 s", powerOff: 2 }],
  });
  expect(report.measurements.isSplit).toBe(true);
  expect(livePartsOf(report.measurements)).toBe(2);
});

test("a detection that the end cuts short names a duration that decides it", () => {
  const fields = {
    protocol: { preset: "memberlist-lan" },
    cluster: { nodes: 4 },
    faults: [{ at: "10 s", crash: 2 }],
    expect: { "detection.dead.max": { max: "20 s" } },
  };
  const short = reportOf({ ...fields, duration: "11 s" });
  expect(short.verdicts[0].met).toBe(false);
  const [, duration] = /`duration: (\d+ s)` would decide it/.exec(JSON.stringify(short));
  expect(reportOf({ ...fields, duration }).verdicts[0].met).toBe(true);
});
