import { readFileSync } from "node:fs";
import { dirname } from "node:path";
import { expect, test } from "vitest";
import { parseScenario, simulate } from "../../src/index.ts";
import { readLayers } from "../../src/scenario/layers.ts";
import { readStudy } from "../../src/scenario/sweep/study.ts";
import { Space } from "../../src/tools/explore/search/space.ts";
import { folderWith, gossipsim } from "./support.ts";

const text = `name: a
duration: 10 s
protocol: { preset: cockroach-25.4 }
cluster: { nodes: 8, overlay: ring, descriptors: auto }
network: { sites: { latency: 5 ms } }
workload: [{ key: config, from: 1, at: 3 s, size: 1 KiB }]`;
const scenarioWith = (...set: string[]) => parseScenario(text, { set });
const run = (command: string, ...args: string[]) =>
  gossipsim(folderWith({ "a.yaml": text }), [command, "a.yaml", "--no-charts", "--no-html", ...args]);

test.each([
  ["cluster.overlay=tree", false],
  ["cluster.nodes=2000", false],
  ["protocol.preset=cockroach-24.3", false],
  ["faults=[{ at: 4 s, crash: 2 }]", false],
  ["expect={ dissemination.t99.max: { max: 1 s } }", false],
  ["cluster.overlay=self-organizing", true],
  ["protocol.preset=cockroach-23.1", true],
  ["protocol.preset=gossipsim", true],
  ["protocol.preset=memberlist-lan", true],
  ["workload.0.at=0 s", true],
  ["workload=[]", true],
  ["workload=", true],
  ["network.loss=1 %", true],
  ["network.host.up=1 Mbit/s", true],
  ["faults=[{ at: 4 s, crash: 2, restart: 1 s }]", true],
  ["expect={ membership.time: { max: 1 s } }", true],
  ["scorecard=[coldStart.bytes]", true],
  ["charts.figures=membership", true],
  ["explore.metric=membership.time", true],
  ["measure.keys=node:*", true],
  ["baseline.threshold=5 %", true],
])("with %s, auto means %s", (setting, descriptors) => {
  expect(scenarioWith(setting).cluster.descriptors).toBe(descriptors);
});

test("an update among the descriptors of a long ring needs them where links are short", () => {
  expect(scenarioWith("cluster.nodes=2000", "network.sites.latency=0.2 ms").cluster.descriptors).toBe(true);
});

test("all sides of a comparison get descriptors if one needs them", async () => {
  const vary = ["--vary", "cluster.overlay=ring,self-organizing"];
  const auto = await run("compare", ...vary);
  const full = await run("compare", ...vary, "--set", "cluster.descriptors=true");
  expect(auto.out.split("report")[0]).toBe(full.out.split("report")[0]);
  expect((await run("compare", ...vary, "--verbose")).out).toMatch(/start-up +\d.* \d/);
  expect((await run("compare", "--vary", "cluster.overlay=ring,star", "--verbose")).out).toMatch(
    /no\smembership\sgossip/,
  );
  expect((await run("compare", "--vary", "cluster.descriptors=auto,true", "--verbose")).out).toMatch(/start-up +– +\d/);
});

test.each([
  [["sweep={ cluster.overlay: [ring, star] }"], [false, false]],
  [["sweep={ protocol.preset: [cockroach-25.4, cockroach-23.1] }"], [true, true]],
  [["sweep={ cluster.nodes: [8, 9], metrics: [membership.time] }"], [true, true]],
  [
    ["sweep={ cluster.nodes: [8, 9] }", "expect={ membership.time: { max: 1 s } }"],
    [true, true],
  ],
  [["sweep={ cluster.descriptors: [auto, true] }"], [false, true]],
])("the points of %s have descriptors: %s", (overrides, expected) => {
  const study = readStudy({ file: "a.yaml", text, overrides, read: () => "" });
  for (const at of [study.scenarioAt, study.expectingAt])
    expect([0, 1].map((point) => at(point).cluster.descriptors)).toEqual(expected);
});

test("an application that a program adds gets its descriptors", () => {
  expect(simulate(scenarioWith(), { app: () => {} }).metrics["membership.share"]).toBe(1);
});

test("`descriptors: false` says so where it changes the answer", async () => {
  const remarks = async (setting: string) =>
    (await run("run", "--set", "cluster.descriptors=false", "--set", setting)).err.replaceAll(/\s+/g, " ");
  expect(await remarks("protocol.preset=cockroach-23.1")).toContain("lowers the bytes");
  expect(await remarks("cluster.overlay=self-organizing")).toContain("changes the times");
  expect(await remarks("cluster.overlay=star")).toBe("");
});

test("the hub of a large star takes a node back each time that it restarts", () => {
  const faults = "faults=[{ at: 1 s, crash: 7, restart: 1 s }, { at: 5 s, crash: 7, restart: 1 s }]";
  const { connections } = simulate(scenarioWith("cluster.overlay=star", "cluster.nodes=50", faults)).measurements;
  expect([connections.duplicate, connections.overlay.edges.length]).toEqual([0, 49]);
});

test("an invented fault does not bring descriptors back, which would break a limit on bytes", () => {
  const read = () => "";
  const space = new Space(readLayers({ file: "a.yaml", text, read }), { read, inventsFaults: true });
  for (const share of [0.1, 0.5, 0.9]) expect(space.variantAt([share]).scenario.cluster.descriptors).toBe(false);
});

test("--verbose says that descriptors are left out, and on which sides", async () => {
  const warm = async (...options) => (await run("run", "--verbose", "--set", "warmup=3s", ...options)).out;
  expect(await warm()).toMatch(/ring topology, version 1\n.*; no membership gossip .*so no\sstart-up time or bytes\n/);
  expect(await warm()).not.toMatch(/start-up (bytes|payload)/);
  expect(await warm("--set", "cluster.descriptors=true")).toMatch(/start-up bytes +\d/);
  expect((await run("compare", "--set", "cluster.descriptors=true")).out).toMatch(
    /adds to the bytes only with membership gossip on/,
  );
});

test("start-up bytes have no row if a side leaves out its descriptors, since those are most of them", async () => {
  const folder = folderWith({ "a.yaml": `${text}\nwarmup: 3 s` });
  const options = ["--set", "cluster.descriptors=true", "--verbose", "--no-charts"];
  const { out } = await gossipsim(folder, ["compare", "a.yaml", ...options]);
  const stored = (name: string) => readFileSync(`${folder}/${dirname(out.match(/report +(\S+)/)[1])}/${name}`, "utf8");
  const { rows } = JSON.parse(stored("comparison.json")).scorecard;
  expect(rows.map(({ metric }) => metric)).toContain("bytes.wire");
  expect(rows.map(({ metric }) => metric)).not.toContain("warmup.wire");
  expect(out + stored("summary.md")).not.toMatch(/^\W*(?:traffic\W+)?start-up bytes/m);
});

test("a star whose hub dies after the last update is not the cheaper one", async () => {
  const crash = "faults=[{ at: 5 s, crash: 1 }]";
  const { out } = await run("compare", "--seeds", "3", "--set-both", "cluster.overlay=star", "--set", crash);
  expect(out).toMatch(
    /ends connected +100 % +0 %.*no ratios for a side that .*stayed split.*cause +With .*crash of node 1/s,
  );
});
