import { expect, test } from "vitest";
import { parseScenario, simulate } from "../../src/index.ts";
import { descriptorsMatterUntil } from "../../src/scenario/cockroach/auto-descriptors.ts";
import fc from "../property.ts";
import { isRelease, sampleSeed } from "../tier.ts";

/** Mostly the first value, so that many worlds get the shortcut. */
const mostly = (usual, ...others) =>
  fc.oneof({ arbitrary: fc.constant(usual), weight: 7 }, { arbitrary: fc.constantFrom(...others), weight: 1 });

const ofNode5 = "key: a, from: 5, every: 1 s, size: 8 B";
const ofFiveNodes = 'key: "a:{node}", from: [1, 2, 4, 6, 8], every: 1 s, size: 64 B';
const shapes = ["ring", "line", "star", "tree", "grid", "random", "small-world", "scale-free", "self-organizing"];
const worlds = fc.record({
  cluster: fc.oneof(
    { arbitrary: fc.tuple(fc.constantFrom(...shapes), fc.integer({ min: 8, max: 40 })), weight: 8 },
    fc.constantFrom(["ring", 128], ["line", 65], ["star", 120], ["full-mesh", 10]),
  ),
  preset: mostly("cockroach-25.4", "cockroach-24.3", "cockroach-23.1", "cockroach-2.1", "gossipsim"),
  latency: fc.constantFrom("0.2 ms", "5 ms", "40 ms"),
  network: mostly("", "loss: 1 %", "host: { up: 1 Mbit/s }", "transport: { compression: snappy }"),
  workload: fc.constantFrom(
    "key: a, from: 1, size: 1 KiB",
    ofNode5,
    'key: "a:{seq}", from: 3, every: 2 s, size: 30 KiB',
    ofFiveNodes,
    'key: "a:{node}", from: [1, 2, 4, 6, 8], every: 2 s, phase: random, size: 64 B',
  ),
  isEarly: mostly(false, true),
  fault: fc.oneof(
    fc.constant(""),
    fc.constantFrom("crash: 7", "powerOff: 7", "stop: 2", "partition: [[1, 2, 3], rest]"),
    mostly("", "crash: 7, restart: 2 s", "pause: 7, for: 8 s", "partition: [[1, 2, 3], rest], for: 8 s"),
  ),
  seed: fc.integer({ min: 1, max: 1000 }),
});

function scenarioOf({ cluster: [overlay, nodes], preset, latency, network, workload, fault, seed }, at, descriptors) {
  return parseScenario(`name: world
seed: ${seed}
duration: ${at + 24_500} ms
protocol: { preset: ${preset} }
cluster: { nodes: ${nodes}, overlay: ${overlay}, descriptors: ${descriptors} }
network: { sites: { latency: ${latency} }, ${network} }
workload: [{ at: ${at} ms, ${workload} }]
faults: [${fault && `{ at: ${at + 2500} ms, ${fault} }`}]`);
}

const compared = [
  ...["p50", "p99", "mean"].map((statistic) => `dissemination.t99.${statistic}`),
  "dissemination.delivered",
  "catchUp.max",
  "steady.bytesPerSecond",
  "steady.wirePerSecond",
];

/** Meshes in which leaving descriptors out would change the steady rate by 2.1 % to 4.1 %. */
const races = [
  { cluster: ["scale-free", 35], preset: "cockroach-24.3", latency: "5 ms", workload: ofFiveNodes, seed: 261 },
  { cluster: ["small-world", 39], latency: "0.2 ms", workload: ofNode5, fault: "crash: 7", seed: 540 },
  { cluster: ["random", 12], latency: "5 ms", workload: ofFiveNodes, fault: "crash: 7", seed: 64 },
  { cluster: ["scale-free", 9], latency: "1 ms", workload: ofFiveNodes, seed: 10 },
].map((race) => ({ preset: "cockroach-25.4", network: "", fault: "", ...race }));

test("with `descriptors: auto`, the user's times and steady bytes are within 2 % of the full run's", async () => {
  const sample = await fc.sample(fc.noBias(worlds), { seed: sampleSeed, numRuns: isRelease ? 600 : 100 });
  const misses: string[] = [];
  let omitted = 0;
  for (const world of [...races, ...sample]) {
    // The first moment that `auto` accepts is the hardest.
    const earliest = Math.ceil(descriptorsMatterUntil(scenarioOf(world, 0, true)) / 1e6);
    const at = world.isEarly ? 50 : Math.min(earliest, 10_000);
    const [auto, full] = ["auto", true].map((descriptors) => scenarioOf(world, at, descriptors));
    if (auto.cluster.descriptors) {
      expect({ ...auto, writtenFields: [] }).toEqual({ ...full, writtenFields: [] });
      continue;
    }
    omitted++;
    const [is, was] = [auto, full].map((scenario) => simulate(scenario).metrics);
    for (const name of compared)
      if (Math.abs(is[name] - was[name]) > 0.02 * was[name])
        misses.push(`${name}: ${is[name]} against ${was[name]} at ${at} ms in ${Object.values(world).join("; ")}`);
  }
  expect(misses).toEqual([]);
  expect(omitted).toBeGreaterThan(sample.length / 3);
});

function oneUpdate(cluster: [string, number], latency: string, from: number, seed = sampleSeed) {
  const workload = `key: a, from: ${from}, size: 1 KiB`;
  return { cluster, preset: "cockroach-25.4", latency, network: "", workload, fault: "", seed };
}

/** Returns the metrics with `auto`, and those with descriptors. */
function expectAlike(world, at: number) {
  const [auto, full] = ["auto", true].map((descriptors) => simulate(scenarioOf(world, at, descriptors)).metrics);
  for (const name of compared) expect(Math.abs(auto[name] - full[name]), name).toBeLessThanOrEqual(0.02 * full[name]);
  return [auto, full];
}

test.each([
  ["line", 257, "5 ms", 128],
  ["line", 257, "5 ms", 1],
  ["ring", 512, "5 ms", 1],
])("one update may travel among the descriptors of a %s of %i nodes at %s", (overlay, nodes, latency, from) => {
  const world = oneUpdate([overlay, nodes], latency, from);
  const [auto, full] = expectAlike(world, 200);
  expect([auto["membership.time"], full["membership.time"] > 1e9]).toEqual([null, true]);
});

test.each([
  ["star", 500, "5 ms"],
  ["star", 300, "100 ms"],
  ["scale-free", 300, "0.2 ms"],
  ["{ kind: tree, children: 100 }", 300, "40 ms"],
  ["{ kind: tree, children: 30 }", 300, "0.2 ms"],
  ["full-mesh", 50, "0.2 ms"],
])(
  "`auto` waits until the busiest node of a %s of %i nodes at %s has worked off its descriptors",
  (overlay, nodes, latency) => {
    const world = oneUpdate([overlay, nodes], latency, 7);
    const at = Math.ceil(descriptorsMatterUntil(scenarioOf(world, 0, true)) / 1e6);
    const [auto, full] = expectAlike(world, at);
    expect([auto["membership.time"], full["membership.time"] < at * 1e6]).toEqual([null, true]);
  },
);

test.each([473774, sampleSeed])(
  "`auto` gives a wide tree the times that it has with descriptors, with seed %i",
  (seed) => {
    const world = oneUpdate(["{ kind: tree, children: 100 }", 300], "0.2 ms", 7, seed);
    expectAlike(world, 2000);
  },
);
