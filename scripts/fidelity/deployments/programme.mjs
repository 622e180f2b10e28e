// @ts-check
// Imports the configuration of each recorded deployment, and puts the scenario through the recording's programme.
import { readFileSync } from "node:fs";
import { parse, stringify } from "yaml";
import { mean } from "../memberlist/programme.mjs";

/** The relative error allowed in a mean. Rates are per node and second; only `wireBytes` includes headers. */
export const tolerances = {
  bytes: 0.1,
  wireBytes: 0.1,
  crossZoneBytes: 0.15,
  t100Ms: 0.15,
  bytesAfterEvents: 0.1,
  allDeadMs: 0.25,
  droppedPackets: 0.25,
};

/** @typedef {Record<keyof typeof tolerances | "falseDeaths", number>} Figures */

/**
 * @typedef {object} Recording
 * @property {string} name
 * @property {string} config
 * @property {number} nodes
 * @property {number} ring How many nodes heartbeat; 0 for Consul.
 * @property {number} off How many of the last nodes lose power.
 * @property {Partial<Record<keyof Figures, number[]>>} figures One value for each recorded cluster, or each kill.
 */

/**
 * @typedef {object} Importer
 * @property {typeof import("../../../src/tools/import/memberlist/read.ts").readMemberlistConfiguration} read
 * @property {typeof import("../../../src/tools/import/deployment-scenario.ts").deploymentScenario} write
 * @typedef {Importer & Pick<import("../memberlist/programme.mjs").Simulator, "parse" | "run">} Simulator
 */

/** @type {(name: string) => string} */
const textOf = (name) => readFileSync(new URL(name, import.meta.url), "utf8");
/** @type {(from: number, to: number) => number[]} */
const ids = (from, to) => Array.from({ length: to - from + 1 }, (_, index) => from + index);
const s = 1e9;

/** @type {Recording[]} */
export const recordings = JSON.parse(textOf("recordings.json"));

/** @type {(recorded: readonly number[], simulated: readonly number[]) => number} */
export const errorOf = (recorded, simulated) =>
  mean(recorded) === mean(simulated) ? 0 : mean(simulated) / mean(recorded) - 1;

/** @type {(simulator: Simulator, recording: Recording, seed: number) => Figures} */
export function simulateDeployment(simulator, recording, seed) {
  const { config, nodes, ring } = recording;
  const options = { product: null, nodes: ring || nodes, nearestName: () => undefined };
  const read = simulator.read([{ name: config, text: textOf(`configs/${config}`) }], options);
  const imported = parse(simulator.write(read, "recorded", config));
  const plan = ring === 0 ? consulPlan(recording) : dskitPlan(recording, imported);
  const scenario = simulator.parse(stringify({ ...imported, ...plan.changes }));
  const { probe, figures } = observer(
    plan,
    scenario.cluster.nodes.map(({ site }) => site),
  );
  simulator.run(scenario, { seed, probes: [probe] });
  return figures();
}

/**
 * Times are in seconds.
 *
 * @typedef {readonly [from: number, to: number]} Span
 * @typedef {{ changes: object, steady: Span, updates: Span, afterEvents: Span, faultAt: number, survivors: number }} Plan
 */

/** @type {(recording: Recording, imported: { cluster: { nodes?: number, start: object }, workload: object[] }) => Plan} */
function dskitPlan({ nodes, ring, off }, { cluster, workload }) {
  // A configuration cannot say that some nodes are in no ring, nor when they start.
  const hasOthers = cluster.nodes === ring && ring < nodes;
  const changes = {
    duration: off > 0 ? "300 s" : "150 s",
    faults: off > 0 ? [{ at: "150 s", powerOff: ids(nodes - off + 1, nodes) }] : [],
    cluster: { ...cluster, ...(hasOthers && { nodes }), start: { ...cluster.start, within: "15 s" } },
    workload: hasOthers ? workload.map((item) => ({ ...item, from: ids(1, ring) })) : workload,
  };
  return {
    changes,
    steady: [75, 135],
    updates: [75, 135],
    afterEvents: [75, 135],
    faultAt: 150,
    survivors: nodes - off,
  };
}

/** @type {(recording: Recording) => Plan} */
function consulPlan({ nodes }) {
  const workload = ids(0, 29).map((event) => ({
    key: `e${event}`,
    size: "100 B",
    from: 1 + (event % nodes),
    at: `${180_000 + 2037 * event} ms`,
  }));
  const changes = { duration: "340 s", workload, faults: [{ at: "320 s", crash: nodes }] };
  return {
    changes,
    steady: [60, 180],
    updates: [180, 250],
    afterEvents: [250, 310],
    faultAt: 320,
    survivors: nodes - 1,
  };
}

/** @type {(time: number, span: Span) => boolean} */
const isIn = (time, [from, to]) => time >= from * s && time < to * s;

/** @type {(plan: Plan, sites: number[]) => { probe: import("../../../src/simulation/trace.ts").Probe, figures: () => Figures }} */
function observer(plan, sites) {
  const sums = {
    bytes: 0,
    wireBytes: 0,
    crossZoneBytes: 0,
    bytesAfterEvents: 0,
    allDeadMs: 0,
    droppedPackets: 0,
    falseDeaths: 0,
  };
  const spread = spreadTimes(plan.updates, sites.length);
  /** @type {(bytes: number, time: number, span: Span) => number} */
  const rate = (bytes, time, span) => (isIn(time, span) ? bytes / (span[1] - span[0]) / sites.length : 0);
  return {
    figures: () => ({ ...sums, t100Ms: spread.median() }),
    probe: {
      stored: (time, node, { key, record }) => spread.add(time, node, key, Number(record.time)),
      wireMessage(time, node, { messageBytes, compression, headers }, to) {
        const payload = messageBytes + compression;
        sums.bytes += rate(payload, time, plan.steady);
        sums.wireBytes += rate(payload + headers, time, plan.steady);
        sums.bytesAfterEvents += rate(payload, time, plan.afterEvents);
        if (sites[node - 1] !== sites[to - 1]) sums.crossZoneBytes += rate(payload, time, plan.steady);
      },
      wireControl(time, _node, _component, bytes) {
        sums.wireBytes += rate(bytes, time, plan.steady);
      },
      counted(_time, _node, counter) {
        if (counter === "droppedPackets") sums.droppedPackets++;
      },
      viewChanged(time, _node, peer, state) {
        if (state !== "dead") return;
        if (peer <= plan.survivors) sums.falseDeaths++;
        else sums.allDeadMs = (time - plan.faultAt * s) / 1e6;
      },
    },
  };
}

/**
 * Milliseconds until all nodes hold an update or a newer one, for those published in a span.
 *
 * @type {(span: Span, nodes: number) => { add: (time: number, node: number, key: string, published: number) => void, median: () => number }}
 */
function spreadTimes(span, nodes) {
  /** @type {Map<string, Map<number, Set<number>>>} */
  const holders = new Map();
  /** @type {number[]} */
  const times = [];
  return {
    add(time, node, key, published) {
      const open = holders.get(key) ?? new Map();
      holders.set(key, open);
      if (time === published && isIn(time, span)) open.set(published, new Set());
      for (const [since, reached] of open) {
        if (since > published || reached.add(node).size < nodes) continue;
        times.push((time - since) / 1e6);
        open.delete(since);
      }
    },
    median: () => times.sort((a, b) => a - b)[times.length >> 1] ?? Number.NaN,
  };
}
