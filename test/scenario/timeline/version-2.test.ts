import { expect, test } from "vitest";
import { defineScenario, parseScenario } from "../../../src/index.ts";
import { settingsOf } from "../../../src/report/run/record.ts";
import { printScenario } from "../../../src/scenario/print.ts";
import { runSettings } from "../../../src/scenario/run-settings.ts";
import { readStudy } from "../../../src/scenario/sweep/study.ts";
import { untimedUntil } from "../../../src/scenario/timeline/warm-up.ts";

const s = 1e9;
const text = `version: 2
cluster: { nodes: 20, overlay: random }
network: { sites: { names: [eu, us], latency: 5 ms } }
workload: [{ key: "load:{node}", from: all, every: 2 s, size: 64 B }]`;
const scenarioWith = (...set: string[]) => parseScenario(text, { file: "folder/My First_Try.yaml", set });

test("version 2 only selects settings that any file can write", () => {
  const plain = scenarioWith();
  const spelledOut = scenarioWith(
    ...["version=", "name=my-first-try", `duration=${plain.duration} ns`, `warmup=${plain.warmup} ns`],
    ...["protocol.preset=cockroach-25.4", "workload.0.phase=random", `workload.0.at=${plain.warmup} ns`],
    ...["cluster.descriptors=false", "cluster.locality=region={site}", "cluster.overlay={ kind: random, seed: run }"],
    ...[`measure.from=${plain.warmup} ns`, "network.sites.within=0.1ms"],
  );
  expect([plain.name, settingsOf(plain)]).toEqual([spelledOut.name, settingsOf(spelledOut)]);
});

test.each([
  [[]],
  [
    [
      "protocol.preset=memberlist-lan",
      "workload=[{ use: cockroach-2.1 }, { key: a, from: all, every: 1 s, size: 1 B }]",
    ],
  ],
  [["protocol.preset=gossipsim", "faults=[{ at: 0 s, every: 5 s, crash: 2, restart: 1 s }]"]],
  [["workload="]],
])("the printed scenario is the same one, with %j", (overrides) => {
  const printed = printScenario({ file: "a.yaml", text, read: () => "", overrides });
  expect(runSettings(parseScenario(printed))).toEqual(runSettings(scenarioWith(...overrides)));
});

test("packet loss lengthens the warm-up by 3 s, to allow for lost SYNs", () => {
  const warmUpAt = (loss: string) => scenarioWith("cluster.overlay=ring", `network.loss=${loss}`).warmup;
  expect([warmUpAt("0 %"), warmUpAt("10 %")]).toEqual([1 * s, 4 * s]);
});

test("a scenario without keys is about start-up, and has no warm-up", () => {
  const scenario = defineScenario({ version: 2, cluster: { nodes: 3 }, network: { sites: { latency: "1 ms" } } });
  expect([scenario.name, scenario.warmup, scenario.measure.from]).toEqual(["scenario", undefined, undefined]);
  expect(scenario.cluster.locality).toEqual([]);
});

test.each([
  ["workload.0.from=1", "fixed"],
  ["workload.0.from=[1, 1]", "fixed"],
  ["workload.0.from=random", "fixed"],
  ["workload.0.from=eu", "random"],
  ["workload.0.at=3 s", "fixed"],
  ["workload.0.every=", "fixed"],
  ["workload.0.phase=fixed", "fixed"],
])("with %s, the phase is %s", (setting, phase) => {
  expect(scenarioWith(setting).workload[0].phase).toBe(phase);
});

test.each([
  ["faults=[]", 5],
  ["faults=[{ at: 2 s, crash: 2 }]", 2],
  ["faults=[{ at: 9 s, crash: 2 }]", 5],
  ["workload.0.at=1 s", 1],
  ["workload.0.at=12 s", 12],
  ["workload=[{ key: sentinel, from: 1, size: 1 B }, { key: a, from: 1, size: 1 B }]", 5],
  ["measure.from=7 s", 7],
])("with a warm-up of 5 s and %s, the window opens at %d s", (setting, from) => {
  expect(scenarioWith("warmup=5 s", setting).measure.from).toBe(from * s);
});

test.each([
  ["4999 ms", 12],
  ["5 s", 5],
])("with a warm-up of 5 s, updates from 12 s and a group delayed by %s, the window opens at %d s", (delay, from) => {
  const groups = `cluster.groups=[{ name: a, nodes: 4, site: eu }, { name: b, nodes: 4, site: us, startDelay: ${delay} }]`;
  expect(scenarioWith("warmup=5 s", "workload.0.at=12 s", "cluster.nodes=", groups).measure.from).toBe(from * s);
});

test.each([
  ["4 s", 4],
  ["5 s", 5],
  ["5001 ms", 0],
])("with a warm-up of 5 s and a window from %s, losses in the first %d s still count", (from, seconds) => {
  expect(untimedUntil(scenarioWith("warmup=5 s", `measure.from=${from}`))).toBe(seconds * s);
});

test("the run ends with a whole cycle of the slowest endless fault", () => {
  const faults = ["at: 1 s, every: 7 s, crash: 2", "at: 3 s, every: 50 s, crash: 3", "at: 2 s, every: 9 s, crash: 4"];
  const { duration } = scenarioWith(`faults=[${faults.map((fault) => `{ ${fault}, restart: 1 s }`)}]`);
  expect(duration % (50 * s)).toBe(3 * s);
});

test.each([
  ["faults=[{ at: 100 s, for: 50 s, partition: [[eu], [us]] }]", 150],
  ["faults=[{ at: 100 s, partition: [[eu], [us]] }]", 100],
  ["faults=[{ at: 10 s, every: 50 s, crash: 2, restart: 1 s }]", 111],
  ["faults=[{ at: 10 s, pause: 1-11, each: 10 s, for: 1 s }]", 111],
  ["faults=[{ churn: { every: 10 s, down: 1 s } }]", 100],
  ["workload.0.every=1 min", 120],
  ["workload=[{ key: a, from: 1, size: 1 B, burst: { count: 11, spacing: 10 s } }]", 100],
  ["expect={ bytes.wire: { from: 100 s, max: 1 MB } }", 100],
  ["measure={ to: 100 s, bin: 100 ms }", 99],
])("the duration covers %s", (setting, seconds) => {
  const { duration } = scenarioWith(setting);
  expect(duration).toBeGreaterThan(seconds * s);
  expect(duration).toBeLessThan(2 * seconds * s);
});

test.each([
  [["version=3"], "expected 2, or 1 for the original defaults, found 3"],
  [["version=1"], 'missing key "duration"'],
  [["warmup=soon"], "expected auto or a duration"],
  [["warmup=5 s", "duration=5 s"], "5 s leaves nothing to measure after the warm-up of 5 s"],
  [["duration=500 ms"], "leaves nothing to measure after the warm-up"],
  [["warmup=5 s", "measure.to=4 s"], "expected a time after the warm-up, which ends at 5 s"],
])("%j is refused", (set, message) => {
  expect(() => scenarioWith(...set)).toThrow(message);
});

const pointsOf = (sweep: string) => {
  const study = readStudy({ file: "a.yaml", text: `${text}\nsweep: ${sweep}`, read: () => "" });
  return [0, 1]
    .map(study.scenarioAt)
    .map((one) => [one.warmup, one.measure.from, one.duration, one.cluster.descriptors]);
};

test.each([
  "{ cluster.overlay: [star, self-organizing] }",
  "{ network.sites.latency: [1 ms, 300 ms] }",
  "{ faults: [[], [{ at: 500 ms, crash: 2, restart: 30 s }]] }",
])("what is auto is equal at all points of %s", (sweep) => {
  const [first, second] = pointsOf(sweep);
  expect(first).toEqual(second);
});

test("a varied warm-up moves the window", () => {
  expect(pointsOf("{ warmup: [2 s, 8 s] }").map(([, from]) => from)).toEqual([2 * s, 8 * s]);
});

test.each([
  [["version="], ["warmup", "cluster.overlay.seed"]],
  [["version=", "cluster.overlay=ring"], ["warmup"]],
  [["version=", "warmup=0 s"], ["cluster.overlay.seed"]],
  [["version=", "warmup=0 s", "cluster.overlay={ kind: random, seed: 1 }"], undefined],
  [["version=1"], undefined],
])("with %j, the old defaults that nobody chose are %j", (settings, paths) => {
  expect(scenarioWith("name=x", "duration=10 s", ...settings).oldDefaults).toEqual(paths);
});

test("two publishers are enough for random phases", () => {
  expect(scenarioWith("workload.0.from=[1, 2]").workload[0].phase).toBe("random");
});
