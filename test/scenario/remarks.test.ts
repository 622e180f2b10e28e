import { expect, test } from "vitest";
import { parse } from "./support.ts";

const twoSites = "network: { sites: { names: [a, b], latency: 1 ms } }\n";
const remarksOf = (cluster: string, more = "") =>
  parse(`name: x\nduration: 60 s\ncluster: { ${cluster} }\n${more.startsWith("network") ? "" : twoSites}${more}\n`)
    .remarks;

test("a common scenario causes no remark", () => {
  expect(remarksOf("nodes: 6")).toEqual([]);
  expect(remarksOf("nodes: 4, join: { lists: { all: [1] } }")).toEqual([]);
});

test.each([
  [
    "nodes: 6, join: { lists: { 1: [1], 2: [1], 3: [2], 4: [5], 5: [6], 6: [4] } }",
    "",
    ["the join lists leave 2 parts that cannot reach each other: nodes 1–3; 4–6"],
  ],
  [
    "nodes: 5, join: { lists: { 1: [2], 2: [1], 3: [4, 1], 4: [5], 5: [4] } }",
    "",
    ["the join lists of nodes 4–5 do not lead to the cluster; they join only if it dials them"],
  ],
  [
    "groups: [{ name: x, nodes: 2, site: a }, { name: y, nodes: 1, site: b, startDelay: 59.95 s }]",
    "",
    ["nodes 3 may not start before the run ends"],
  ],
  [
    "nodes: 2",
    "network: { sites: { names: [a, b], latency: 4 s, within: 1 ms } }",
    ['a round trip between "a" and "b" takes 8 s, longer than network.connectTimeout (6 s): no connection comes up'],
  ],
  [
    "nodes: 2",
    "network: { sites: { names: [a, b], latency: 2 s, within: 1 ms } }",
    [
      'a round trip between "a" and "b" takes 4 s: together with the heartbeat interval, that is longer than network.keepalive.silence (6 s), so healthy connections time out',
    ],
  ],
  [
    "nodes: 2",
    "workload: [{ key: sentinel, from: 1, size: 1 B }, { key: k, from: 1, size: 1 B, ttl: 5 s, every: 10 s }]",
    ['"k" expires after 5 s and is published every 10 s'],
  ],
  [
    "nodes: 2, autoSentinel: false",
    "workload: []",
    [
      'nobody publishes "sentinel", so nodes assume that they are cut off and never stop dialling; `cluster.autoSentinel: true` publishes it',
    ],
  ],
  [
    "nodes: 2",
    "workload: [{ use: { version: 25.4, storeChangeShare: 5 %, tables: 7 } }]",
    [
      '"storeChangeShare" of `use` does nothing without storeChangeInterval',
      '"tables" of `use` does nothing without tableStatistics or droppedTables',
    ],
  ],
  [
    "nodes: 2",
    "workload: [{ use: { version: 25.4, storeQueries: 500, storeSpacing: 10 s } }]",
    ['stores never publish early: "storeSpacing" is 10 s, and they publish every 10 s anyway'],
  ],
])("%s %s", (cluster, more, remarks) => {
  expect(remarksOf(cluster, more)).toEqual(remarks);
});

test("nodes of two clusters have to stay apart", () => {
  const groups = "groups: [{ name: x, nodes: 2, site: a, cluster: one }, { name: y, nodes: 2, site: b, cluster: two }]";
  expect(remarksOf(`${groups}, join: { lists: { x: [1], y: [3] } }`)).toEqual([]);
});

test("a buffer gets a remark unless something has a rate, and `unlimited` is the default", () => {
  const text = "{ name: x, duration: 60 s, cluster: { nodes: 4 }, network: { sites: { latency: 1 ms } } }";
  const withBuffer = (...more: string[]) => parse(text, { overrides: ["network.buffer=64 kB", ...more] }).remarks;
  expect(withBuffer()).toEqual(["network.buffer does nothing without a limited rate, such as network.host.up"]);
  expect(withBuffer("network.host.down=1 Gbit/s")).toEqual([]);
  expect(withBuffer("faults=[{ at: 1 s, degrade: { nodes: 1, rate: 1 Mbit/s } }]")).toEqual([]);
  expect(parse(text, { overrides: ["network.buffer=unlimited"] }).network).toStrictEqual(parse(text).network);
});
