// The short table describes the cluster, and not the length of the run.

import { expect, test } from "vitest";
import { runScorecard } from "../../../src/report/run/summary/run-scorecard.ts";
import { shownRows } from "../../../src/report/scorecard/layout.ts";
import { sectionOfRow } from "../../../src/report/scorecard/rows.ts";
import { reportOf } from "../../measure/support.ts";

const regions = { sites: { names: ["eu", "us"], latency: "40 ms", within: "0.5 ms" } };
const once = [{ key: "config", size: "200 B" }];
const events = [{ key: "e:{seq}", from: 2, every: "1 s", size: "200 B" }];
const loads = [{ key: "load:{node}", every: "10 s", size: "100 B" }];
const at = "30 s";

const questions = {
  "one Consul event": { protocol: "consul-lan", workload: once },
  "dskit's heartbeats": { protocol: "dskit", workload: loads },
  "an idle memberlist": { protocol: "memberlist-lan" },
  "an idle CockroachDB": {},
  "one update on a random graph": { cluster: { overlay: "random" }, workload: once },
  "loads in two regions": { network: regions, workload: loads },
  "loads in the library": { protocol: "gossipsim", workload: loads },
  "a large value on thin links": {
    cluster: { overlay: "tree" },
    network: { latency: "1 ms", host: { up: "1 Mbit/s" } },
    workload: [{ key: "blob", size: "100 KiB" }],
  },
  "a short partition": { network: regions, workload: events, faults: [{ partition: ["eu", "us"], at, for: "10 s" }] },
  "a long partition": { network: regions, workload: events, faults: [{ partition: ["eu", "us"], at, for: "60 s" }] },
  "a partition without keys": { network: regions, faults: [{ partition: ["eu", "us"], at, for: "20 s" }] },
  "a hub that restarts": {
    cluster: { overlay: "star" },
    workload: events,
    faults: [{ crash: 1, at, restart: "20 s" }],
  },
  "a hub that is lost": { cluster: { overlay: "star" }, workload: events, faults: [{ crash: 1, at }] },
  "a crash": { workload: loads, faults: [{ crash: 3, at }] },
  "a pause": { workload: loads, faults: [{ pause: 3, at, for: "3 s" }] },
  "a rolling restart": { workload: loads, faults: [{ stop: "1-10", at, each: "5 s", restart: "2 s" }] },
  "a lossy link": {
    network: regions,
    workload: loads,
    faults: [{ degrade: { between: ["eu", "us"], loss: "20 %" }, at, for: "20 s" }],
  },
  "a slow link in a ring": {
    cluster: { overlay: "ring" },
    network: regions,
    workload: events,
    faults: [{ degrade: { between: ["eu", "us"], latency: "x5" }, at, for: "20 s" }],
  },
  "a power cut in the library": {
    protocol: "gossipsim",
    workload: loads,
    faults: [{ powerOff: 3, at, restart: "30 s" }],
  },
  "a split memberlist": { protocol: "memberlist-lan", faults: [{ partition: ["1-10", "11-20"], at, for: "2 min" }] },
};

const ask = (fields) => reportOf({ version: 2, nodes: 20, ...fields });

test.for(Object.entries(questions))("tripling the duration moves no unmarked time or cost: %s", ([, fields]) => {
  const short = ask(fields);
  const long = runScorecard(ask({ ...fields, duration: `${(3 * short.scenario.duration) / 1e9} s` }));
  const unmarked = shownRows(runScorecard(short)).filter(({ cells }) => /^[^~>]*[sB]$/.test(cells[0].text));
  const timesAndCosts = unmarked.filter(({ metric }) => sectionOfRow(metric ?? "") !== "delivery");
  expect(timesAndCosts.length).toBeGreaterThan(2);
  for (const { metric, group, cells } of timesAndCosts) {
    const { value } = long.rows.find((row) => row.metric === metric && row.group === group).cells[0];
    expect(Math.abs(value - cells[0].value), metric).toBeLessThanOrEqual(0.1 * cells[0].value);
  }
});

test.for([
  { protocol: "dskit", workload: loads },
  { protocol: "memberlist-lan", workload: events },
  { protocol: "gossipsim", workload: loads },
  { network: regions, workload: [...loads, { ...events[0], at: "20 s" }] },
  { workload: loads, faults: [{ churn: { nodes: "2-20", every: "10 s", down: "5 s" } }] },
])("the updates and the background add up to all traffic: %j", (fields) => {
  const { metrics } = ask(fields);
  const ofUpdates = (metrics["workload.perMinute"] / 60) * metrics["bytes.wirePerUpdate"];
  const parts = ofUpdates + metrics["steady.backgroundWirePerSecond"];
  expect(Math.abs(parts / metrics["steady.wirePerSecond"] - 1)).toBeLessThan(0.03);
});

test("a partition holds updates up for its length and the backlog, whatever comes before and after", () => {
  const { metrics } = ask(questions["a long partition"]);
  // The first update that the partition stops is published in its first second.
  const held = metrics["fault.slowestUpdate"] - metrics["afterFaults.backlog"];
  expect(held / 1e9).toBeCloseTo(59.6, 0);
  expect(metrics["fault.slowestUpdate"]).toBe(metrics["dissemination.t100.max"]);
  expect(metrics["fault.peakWirePerSecond"]).toBe(metrics["bytes.wirePerSecond.max"]);
});

test.for([
  ["recurs until the end", { pause: 3, at, for: "1 s", every: "10 s" }],
  ["lasts the whole run", { degrade: { nodes: 3, latency: "x2" }, at: "0 s" }],
])("a fault that %s has no before and after", ([, fault]) => {
  const rows = shownRows(runScorecard(ask({ workload: loads, faults: [fault] })));
  expect([...new Set(rows.map(({ group }) => group))]).toEqual(["delivery", "time", "traffic"]);
});

test("asking for a row on faults does not change the table of a run without any", () => {
  const [usual, asked] = [[], ["peak traffic"]].map((scorecard) =>
    shownRows(runScorecard(ask({ workload: loads, scorecard }))).map(({ group, label }) => `${group} ${label}`),
  );
  expect(asked.filter((row) => !usual.includes(row))).toEqual(["fault peak traffic"]);
  expect(asked).toEqual(expect.arrayContaining(usual));
});

test("keys that are sent again and again get a footnote", () => {
  const hasNote = (fields) => runScorecard(ask(fields)).footnotes.some((note) => note.includes("resent"));
  expect([questions["one Consul event"], questions["loads in two regions"]].map(hasNote)).toEqual([true, false]);
});

test("a run that stops with its start-up shows only that", () => {
  for (const seed of [1, 2, 3, 4, 5]) {
    const card = runScorecard(ask({ nodes: 60, seed, stop: "membership" }));
    expect(shownRows(card).map(({ label }) => label)).toEqual(["membership known", "start-up", "cold-start bytes"]);
    expect([card.footnotes, card.sentences]).toEqual([[expect.stringMatching(/^one seed/)], []]);
  }
});

test("leaving housekeeping untimed changes neither the start-up nor its bytes", () => {
  const [short, long] = ["membership", { when: "membership", settle: "0 s" }].map((stop) => ask({ stop }));
  const start = ({ fingerprint, metrics }) => [fingerprint, metrics["membership.time"], metrics["coldStart.wire"]];
  expect(start(short)).toEqual(start(long));
  expect([short, long].map(({ metrics }) => metrics["dissemination.delivered"])).toEqual([null, 1]);
});
