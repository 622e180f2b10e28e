import { describe, expect, test } from "vitest";
import { invariantsProbe } from "../../src/cockroach/invariants/invariants-probe.ts";
import { parse } from "../scenario/support.ts";
import { millisecond, record, second } from "./support.ts";

function scenarioOf(cluster: string, ...rest: string[]) {
  const lines = ["name: overlay", `cluster: { ${cluster} }`, "network: { sites: { latency: 5 ms } }", ...rest];
  return parse(lines.join("\n"), { files: { "scenarios/edges.csv": "1,2\n2,3\n3,4\n2,5\n" } });
}

const edgesOf = ({ cluster }: ReturnType<typeof scenarioOf>) =>
  cluster.overlay!.connections.map(([from, to]) => `${from}->${to}`).sort();

/** Runs a scenario that expects to converge. */
function converging(cluster: string, ...rest: string[]) {
  const scenario = scenarioOf(cluster, ...rest, "expect: { invariants: converge }");
  const invariants = invariantsProbe(scenario);
  const run = record(scenario, { probes: invariants.probes });
  return { scenario, run, broken: invariants.broken() };
}

/** One info from node 1 through idle nodes. */
function oneInfo(nodes: number, overlay: string) {
  const scenario = scenarioOf(
    `nodes: ${nodes}, overlay: ${overlay}, descriptors: false`,
    "duration: 2 s",
    "protocol: { clientsInterval: off }",
    "workload: [{ key: news, from: 1, at: 1 s, size: 10 B }]",
  );
  const run = record(scenario);
  expect(run.edges()).toEqual(edgesOf(scenario));
  expect(run.events("dialled")).toHaveLength(run.edges().length);
  expect(run.infos).toHaveLength(nodes);
  return { scenario, run };
}

describe("an info crosses a fixed overlay in as many hops as its farthest node is away", () => {
  test.each([
    ["line", 50, 49, 49],
    ["ring", 50, 50, 25],
    ["star", 50, 49, 1],
    ["tree", 50, 49, 5],
    ["{ kind: tree, children: 3 }", 40, 39, 3],
    ["grid", 49, 2 * 7 * 6, 12],
    ["{ kind: grid, columns: 10 }", 30, 3 * 9 + 2 * 10, 11],
    ["full-mesh", 12, 66, 1],
    ["{ kind: random, degree: 2 }", 30, 30, 15],
    ["{ kind: small-world, degree: 4, rewired: 0 % }", 40, 80, 10],
    ["{ file: edges.csv }", 5, 4, 3],
  ])("%s of %i nodes: %i connections, %i hops", (overlay, nodes, connections, hops) => {
    const { run } = oneInfo(nodes, overlay);
    expect(run.edges()).toHaveLength(connections);
    const last = run.infos.at(-1)!;
    expect(last.info.hops).toBe(hops);
    // Each hop costs 64 us at either end, and a node sends to its neighbours one after the other.
    const processing = last.time - second - hops * 5 * millisecond;
    expect(processing).toBeGreaterThanOrEqual(hops * 128_000);
    expect(processing).toBeLessThanOrEqual(hops === 1 ? nodes * 64_000 : hops * 400_000);
  });

  test.each([
    ["random", 80],
    ["small-world", 80],
    ["scale-free", 2 * 38],
  ])("%s of 40 nodes: %i connections, and each node is reached along a shortest path", (overlay, connections) => {
    const { scenario, run } = oneInfo(40, overlay);
    expect(run.edges()).toHaveLength(connections);
    const distance = Array.from({ length: 41 }, (_, id) => (id === 1 ? 0 : Number.POSITIVE_INFINITY));
    for (const _ of distance) {
      for (const [a, b] of scenario.cluster.overlay!.connections) {
        distance[a] = Math.min(distance[a]!, distance[b]! + 1);
        distance[b] = Math.min(distance[b]!, distance[a]! + 1);
      }
    }
    expect(run.infos.map(({ info }) => info.hops)).toEqual(run.infos.map(({ node }) => distance[node]));
  });
});

test("a ring with default settings has full membership one crossing after the last start", { tags: "slow" }, () => {
  const run = record(scenarioOf("nodes: 50, overlay: ring", "duration: 260 ms"));
  const known = run.infos.filter(({ info }) => info.key.startsWith("node:"));
  expect(new Set(known.map(({ node, info }) => `${node} ${info.key}`)).size).toBe(50 * 50);
  expect(run.events("hung-up")).toEqual([]);
});

test("M3, M4: nodes of a fixed overlay neither tighten nor cull", () => {
  const scenario = scenarioOf(
    "nodes: 8, overlay: line",
    "duration: 5 s",
    "protocol: { maxHops: 1, cullInterval: 1 s }",
  );
  const types = record(scenario).connections.map(({ event }) => event.type);
  expect(types.sort()).toEqual([...Array(7).fill("accepted"), ...Array(7).fill("dialled")]);
});

describe.each(["cockroach-2.1", "cockroach-25.4"])("%s redials a fixed overlay", (preset) => {
  test.each([
    "crash: 1, restart: 3 s",
    "crash: [2, 3], restart: 100 ms, memory: kept",
    "stop: 2, restart: 3 s",
    "powerOff: 2, restart: 1 s",
    "powerOff: 1, restart: 12 s",
    "pause: 2, for: 12 s",
    "partition: [[1, 2], [3, 4]], for: 12 s",
    "partition: { from: [1], to: [2, 4] }, for: 12 s",
    "linkDown: { between: [1, 2] }, for: 12 s",
    "degrade: { nodes: 3, loss: 100 % }, for: 12 s",
    "churn: { every: 1 s, down: 2 s }, until: 8 s",
    "upgrade: { nodes: all, to: cockroach-24.3 }, each: 2 s, drain: 0 s, restart: 1 s",
  ])("after %s", { tags: "slow" }, (fault) => {
    const rest = ["duration: 45 s", `protocol: { preset: ${preset} }`, `faults: [{ at: 2 s, ${fault} }]`];
    const { scenario, run, broken } = converging("nodes: 4, overlay: ring", ...rest);
    expect(broken).toBeNull();
    expect(run.events("accepted").length).toBeGreaterThan(4);
    expect(run.edges()).toEqual(edgesOf(scenario));
  });
});

test("a star whose hub is gone for good does not converge", () => {
  const { broken } = converging("nodes: 4, overlay: star", "duration: 40 s", "faults: [{ at: 2 s, crash: 1 }]");
  expect(broken?.text).toBe("convergence: no streams connect {2} and {3} and {4}");
});

test("the invariants notice connections that are not those of the overlay", () => {
  const invariants = invariantsProbe(
    scenarioOf("nodes: 4, overlay: line", "duration: 1 s", "expect: { invariants: hold }"),
  );
  record(scenarioOf("nodes: 4, overlay: star", "duration: 1 s"), { probes: invariants.probes });
  expect(invariants.broken()?.invariant).toBe("keeps to the overlay");
});

test.each(["ids: round-trip, listen: at-start", "as: restart, within: 3 s, listen: at-start"])(
  "a fixed overlay comes up with start: { %s }",
  { tags: "slow" },
  (start) => {
    const { scenario, run, broken } = converging(`nodes: 6, overlay: ring, start: { ${start} }`, "duration: 40 s");
    expect(run.edges()).toEqual(edgesOf(scenario));
    expect(broken).toBeNull();
  },
);
