import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { metricOf, parseScenario, simulate } from "../../src/index.ts";
import { mean } from "../../src/kernel/sum.ts";
import { reportedScenario } from "../../src/report/run/reported-scenario.ts";
import { formatMethod } from "../../src/report/subject.ts";
import { runKeys } from "../../src/runner/jobs/run-key.ts";
import { scenarioOfSeed } from "../../src/scenario/overlay/of-seed.ts";
import { folderWith, gossipsim } from "../cli/support.ts";

const text = (overlay: string, nodes = 16, latency = "5 ms") => `name: s
duration: 5 s
protocol: { preset: cockroach-25.4 }
cluster: { nodes: ${nodes}, overlay: { ${overlay} }, descriptors: false }
network: { sites: { latency: ${latency} } }
workload: [{ key: config, from: 1, at: 4 s, size: 100 B }]
`;
const parse = (overlay: string, ...set: string[]) => parseScenario(text(overlay), { set });

test.each(["random", "small-world", "scale-free"])("seed N draws the %s graph that `seed: N` pins", (kind) => {
  const family = parse(`kind: ${kind}, seed: run`);
  const graphs = [0, 1, 7].map((seed) => {
    const { connections } = parse(`kind: ${kind}, seed: ${seed}`).cluster.overlay!;
    for (const scenario of [family, reportedScenario(family), scenarioOfSeed(family, 3)])
      expect(scenarioOfSeed(scenario, seed).cluster.overlay!.connections).toEqual(connections);
    return connections.join();
  });
  expect(new Set(graphs).size).toBe(3);
});

test("the seeds that are run change neither the scenario nor the key of a run", () => {
  const [family, other] = [parse("kind: random, seed: run"), parse("kind: random, seed: run", "seeds=[5,6]")];
  const pinned = parse("kind: random, seed: 1");
  expect(other.cluster).toEqual(family.cluster);
  expect(runKeys(other)(5)).toBe(runKeys(family)(5));
  expect(runKeys(pinned)(5)).not.toBe(runKeys(family)(5));
  expect(scenarioOfSeed(pinned, 5)).toBe(pinned);
  expect(formatMethod([family], null)).toContain("graph per seed");
  expect(formatMethod([pinned], null)).not.toContain("per seed");
});

test("a run, its export and its explanation have the graph of their seed", { tags: "slow" }, async () => {
  const outputs = async (seed: number | string) => {
    const scenario = text(`kind: random, seed: ${seed}`);
    const folder = folderWith({ "s.yaml": scenario });
    await gossipsim(folder, ["run", "s.yaml", "--seed", "7", "--json", "--export", "g.dot"]);
    const { out, err, code } = await gossipsim(folder, ["explain", "s.yaml", "--seed", "7", "--key", "config"]);
    expect(code, err).toBe(0);
    const { fingerprint, measurements } = simulate(parseScenario(scenario), { seed: 7 });
    return [fingerprint, measurements, readFileSync(join(folder, "g.dot"), "utf8"), out.split("\n").slice(1)];
  };
  expect(await outputs("run")).toEqual(await outputs(7));
});

/** The milliseconds until all 60 nodes of a small world have an update, as a mean over seeds. */
function meanTime(rewired: number, latency: string, seeds: number): number {
  const scenario = parseScenario(text(`kind: small-world, rewired: ${rewired} %, seed: run`, 60, latency));
  const runs = Array.from({ length: seeds }, (_, index) => simulate(scenario, { seed: index + 1 }));
  return mean(runs.map((run) => metricOf(run, "dissemination.t100.max")!)) / 1e6;
}

// The references are means over graphs pinned one by one. The first graph alone takes 121, 121, 137, 91, 91 and 91 ms.
test.each([
  [10, "10 ms", 20, 152],
  [20, "10 ms", 20, 120],
  [8, "5 ms", 30, 118],
  [10, "5 ms", 30, 112],
  [12, "5 ms", 30, 106],
  [15, "5 ms", 30, 96],
])(
  "seeds give the mean of the small worlds with %i percent rewired at %s",
  { tags: "slow" },
  (rewired, latency, seeds, time) => {
    expect(Math.abs(meanTime(rewired, latency, seeds) / time - 1)).toBeLessThan(0.02);
  },
);
