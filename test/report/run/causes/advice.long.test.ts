import { expect, test } from "vitest";
import { whyUnconverged } from "../../../../src/report/run/causes/causes.ts";
import { rateWarnings } from "../../../../src/report/run/causes/unfinished.ts";
import { reportOf } from "../../../measure/support.ts";
import { namedBy } from "./named.ts";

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
  ["of 12 nodes had not joined", { duration: "3 s", cluster: ring }, { duration: "30 s" }],
  ["had not started", { cluster: withLate }, { duration: "25 s" }],
  ["2 of 4 nodes had not joined", { cluster: lists([4]) }, { cluster: lists([1]) }],
  [
    "crash of node 1",
    { duration: "30 s", cluster: { nodes: 4, start: together }, faults: [{ at: "0 s", crash: 1 }] },
    { cluster: { nodes: 4, start: together, join: { first: 3 } } },
  ],
  [
    "crash of node 2",
    { cluster: { nodes: 4, overlay: "line" }, faults: [{ at: "3 s", crash: 2 }] },
    { cluster: { nodes: 4, overlay: "ring" } },
  ],
  ["partition of nodes 1–2", { faults: [split] }, { faults: [{ ...split, for: "1 s" }] }],
  ["every node", { faults: [{ at: "5 s", crash: "all" }] }, { faults: [] }],
  [
    '"k"',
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
  ["`host.processing`", { workload: flood, host: { processing: { message: "400 ms" } } }, { host: {} }],
  [
    "`ttl`",
    { workload: [use, { ...update, from: 4, ttl: "1 ms" }] },
    { workload: [use, { ...update, from: 4, ttl: "1 s" }] },
  ],
  ["`measure.deadline`", { measure: { deadline: "1 ms" } }, { measure: { deadline: "3 s" } }],
  [
    "512 B",
    {
      protocol: { preset: "consul-lan" },
      cluster: { nodes: 4, start: { order: "ids" } },
      workload: [{ ...update, size: "600 B" }],
    },
    { workload: [update] },
  ],
])("the cause names %j, and is gone once the scenario is mended", (item, broken, remedy) => {
  const fields = { duration: "12 s", cluster: { nodes: 4 }, network: { sites }, ...broken };
  expect(whyUnconverged(reportOf(fields)).replace(/^.*?: /, "")).toContain(item);
  expect(whyUnconverged(reportOf({ ...fields, ...remedy }))).toBeNull();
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
  expect(namedBy(report).faults).toEqual([0]);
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
