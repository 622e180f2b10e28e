import { expect, test } from "vitest";
import type { InspectedNode } from "../../../../src/cockroach/cluster.ts";
import { RealValues } from "../../../../src/cockroach/status/real-values.ts";
import { infoStatus } from "../../../../src/gossip/info-status.ts";
import { defineScenario } from "../../../../src/index.ts";
import { sumBy } from "../../../../src/kernel/sum.ts";
import { ClusterObserver } from "../../../../src/tools/import/cockroach/observer.ts";
import { scenarioText } from "../../../../src/tools/import/cockroach/scenario.ts";
import { observeText } from "../../../../src/tools/import/cockroach/sources.ts";
import fc, { cases } from "../../../property.ts";
import { parse } from "../../../scenario/support.ts";
import { type Recorder, record, second } from "../../../simulation/support.ts";

const fault = (kind: string, victim: number) => ({ kind, victim });
const anyFault = fc.record({ kind: fc.constantFrom("crash", "powerOff", "pause", "partition"), victim: fc.nat(11) });
const clusters = fc.record({
  preset: fc.constantFrom("2.1", "19.2", "22.2", "23.1", "24.3", "25.4"),
  nodes: fc.integer({ min: 3, max: 12 }),
  regions: fc.constantFrom(1, 3),
  faults: fc.array(anyFault, { minLength: 1, maxLength: 2 }),
  seed: fc.integer({ min: 1, max: 1000 }),
});
type Cluster = typeof clusters extends fc.Arbitrary<infer Value> ? Value : never;

/** Runs a cluster, and observes each node's status during its faults and after them. */
function dumped({ preset, nodes, regions, faults, seed }: Cluster) {
  const ids = Array.from({ length: nodes }, (_, index) => index + 1);
  const scenario = defineScenario({
    name: "original",
    duration: "110 s",
    cluster: { nodes, join: { first: 3 }, start: { within: "3 s" }, locality: "region={site}" },
    // Without jitter, copies arrive at the same instant, and the order of dials decides which are passed on.
    network: {
      jitter: { kind: "lognormal", sigma: 0.1 },
      sites: regions === 1 ? { latency: "1 ms" } : { names: ["a", "b", "c"], latency: "20 ms", within: "1 ms" },
    },
    // A cull would change the connections between the measurement and the last dump.
    protocol: { preset, cullInterval: "1 h" },
    faults: faults.map(({ kind, victim }, index) => {
      const [at, node] = [`${5 + 12 * index} s`, 1 + (victim % nodes)];
      if (kind === "partition") return { at, for: "11 s", partition: [[node], ids.filter((id) => id !== node)] };
      return { at, [kind]: node, [kind === "pause" ? "for" : "restart"]: "11 s" };
    }),
  });
  const observer = new ClusterObserver({ isContinuous: false });
  const values = new RealValues();
  let edges: string[] = [];
  const measured = new Set<string>();
  const visit = (time: number, inspected: readonly InspectedNode[]) => {
    edges = inspected.flatMap(({ id, gossip }) => gossip.clientPeers().map((peer) => `${id}->${peer}`)).sort();
    if (time >= scenario.duration - window) measured.add(edges.join());
    for (const node of inspected) values.note(node);
    for (const { gossip } of inspected)
      observeText(JSON.stringify(infoStatus(gossip, (info) => values.of(info))), observer);
  };
  const original = record(scenario, { seed, inspection: { interval: 10 * second, visit } });
  // A peer's id is 0 until it answers.
  const isAtRest = measured.size === 1 && !edges.some((edge) => edge.endsWith("->0"));
  const { network, protocol } = scenario;
  return { original, edges, isAtRest, observed: observer.cluster(), network, protocol, ids };
}

/** Whole periods of store descriptors. */
const window = 60 * second;
const lastPayload = ({ sent, endTime }: Recorder) =>
  sumBy(sent, ({ time, message }) => (time > endTime - window ? message.length : 0));

const leaseholder = ({ infos }: Recorder) => infos.findLast(({ info }) => info.key === "sentinel")?.info.nodeId;

/** The pairs of replicas whose last cluster ids came so close together that one replaces the other on its way. */
function inStep({ infos, endTime }: Recorder): string {
  const last = infos.filter(
    ({ time, info }) => info.key === "cluster-id" && info.hops === 0 && time > endTime - 3 * second,
  );
  const pairs = last.flatMap((a) =>
    last
      .filter((b) => a.info.nodeId < b.info.nodeId && Math.abs(a.time - b.time) < second / 50)
      .map((b) => `${a.info.nodeId}-${b.info.nodeId}`),
  );
  return [...new Set(pairs)].sort().join();
}

/** A seed that has the same replicas in step as the original, if one is found. */
function seedLike(original: Recorder, scenario): number {
  const wanted = inStep(original);
  const seeds = Array.from({ length: 200 }, (_, index) => index + 1);
  return seeds.find((seed) => inStep(record({ ...scenario, duration: 4 * second }, { seed })) === wanted) ?? 1;
}

/** The nodes that these edges connect to node 1. */
function reachedBy(edges: readonly string[]): Set<string> {
  const [reached, pairs] = [new Set(["1"]), edges.map((edge) => edge.split("->"))];
  for (const node of reached)
    for (const pair of pairs) if (pair.includes(node)) for (const end of pair) reached.add(end);
  return reached;
}

test("a cluster that is dumped after faults and imported has the same connections, and traffic within 10 %", async () => {
  await fc.assert(
    fc.property(clusters, (cluster) => {
      const { original, edges, isAtRest, observed, network, protocol, ids } = dumped(cluster);
      const text = scenarioText(observed, { name: "imported", source: "a test", rtt: null });
      const scenario = parse(text);
      // Statuses have no latencies, no cull interval, and no phases of timers.
      const completed = { ...scenario, network, protocol, duration: 65 * second };
      const imported = record(completed, { seed: seedLike(original, completed) });
      for (const id of ids) expect(imported.storedAt(id, "sentinel", 60 * second)).toBeLessThan(65 * second);
      // Where all nodes are full, one that returns is forwarded without end, and no traffic is steady. Another case is drawn.
      fc.pre(isAtRest);
      // Nodes forget their join lists, so an early fault can split them for good. An import joins the parts, and says so.
      const isWhole = reachedBy(edges).size === ids.length;
      expect(/# assumed: (?:the last server|a fresh join) of/.test(text)).toBe(!isWhole);
      if (!isWhole) {
        expect(imported.edges()).toEqual(expect.arrayContaining(edges));
        return;
      }
      expect(imported.edges()).toEqual(edges);
      expect(leaseholder(imported)).toBe(leaseholder(original));
      expect(Math.abs(lastPayload(imported) / lastPayload(original) - 1)).toBeLessThan(0.1);
    }),
    {
      numRuns: cases(100) + 3,
      maxSkipsPerRun: 1,
      examples: [
        [{ preset: "2.1", nodes: 10, regions: 1, faults: [fault("crash", 0)], seed: 998 }],
        [{ preset: "2.1", nodes: 6, regions: 3, faults: [fault("partition", 0)], seed: 81 }],
        [{ preset: "25.4", nodes: 4, regions: 3, faults: [fault("powerOff", 0), fault("crash", 2)], seed: 740 }],
      ],
    },
  );
});
