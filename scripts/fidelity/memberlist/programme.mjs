// @ts-check
// The programme of the recorded memberlist clusters, as scenarios: nodes join, broadcast, idle, and one loses power.

/**
 * @typedef {object} SetUp
 * @property {number} nodes
 * @property {boolean} compression
 * @property {number} latencyMs One way.
 * @property {number} loss
 * @property {string} [preset] `memberlist-lan` unless given.
 * @property {Record<string, string | number | boolean>} [settings] Those that differ from the preset's.
 * @property {number} [gapS] The least time between broadcasts; 3.5 unless given.
 * @property {number} [idleS] Whole periods of push/pull; 90 unless given.
 */

/**
 * What one cluster did. Bytes are UDP and TCP payload at the senders.
 *
 * @typedef {object} Cluster
 * @property {number} joinMs Until all know all.
 * @property {number} joinBytes In the first 10 s.
 * @property {number} idleBytes Per node and second.
 * @property {number} broadcastBytes Mean of all gossip packets and piggybacked copies in the gap after a broadcast.
 * @property {number} t50Ms Mean time until half of all nodes have a broadcast, its origin included.
 * @property {number} t100Ms The same for all nodes, among the broadcasts that reach all.
 * @property {number} incomplete How many broadcasts miss a node.
 * @property {number} allDeadMs From the loss of a node until all others see it dead.
 */

/**
 * From the sources in tests, and from the build in scripts.
 *
 * @typedef {object} Simulator
 * @property {(text: string) => import("../../../src/scenario/scenario.ts").Scenario} parse
 * @property {typeof import("../../built-simulator.mjs").run} run
 * @property {typeof import("../../../src/kernel/random.ts").Random} Random
 */

export const broadcasts = 20;
const [ms, s] = [1e6, 1e9];
const joinAt = 2 * s;
/** A broadcast's value with its type byte, and its share of a compound's header when it is piggybacked. */
const piggybackedBytes = 105;

/** @type {(values: readonly number[]) => number} */
export const mean = (values) => values.reduce((sum, value) => sum + value, 0) / values.length;

/** @type {(simulator: Simulator, setUp: SetUp, seed: number) => Cluster} */
export function simulateCluster(simulator, setUp, seed) {
  const { joinMs, joinBytes } = simulateJoin(simulator, setUp, seed);
  const plan = planOf(new simulator.Random(`programme ${seed}`), setUp, joinMs);
  /** @type {Map<string, number[]>} */
  const arrivals = new Map();
  const seen = { broadcastBytes: 0, idleBytes: 0, lastDeath: 0, deaths: 0 };
  /** @type {import("../../../src/simulation/trace.ts").Probe} */
  const probe = {
    stored: (time, _node, { key }) => void arrivals.set(key, [...(arrivals.get(key) ?? []), time]),
    messageSent(time, _node, message) {
      const { kind, infoCount } = message;
      if (time >= plan.idleFrom && time < plan.idleTo) seen.idleBytes += payloadOf(message);
      else if (plan.isSpreading(time))
        seen.broadcastBytes += kind === "gossip" ? payloadOf(message) : piggybackedBytes * infoCount;
    },
    viewChanged(time, _node, peer, state) {
      if (peer !== plan.victim || state !== "dead" || time < plan.killAt) return;
      seen.lastDeath = time;
      seen.deaths++;
    },
  };
  simulator.run(simulator.parse(scenarioText(setUp, plan.scenario)), { seed, probes: [probe] });
  /** @type {(count: number) => number[]} */
  const timesTo = (count) =>
    [...arrivals.values()].flatMap(([first = 0, ...rest]) =>
      rest.slice(count - 2, count - 1).map((time) => (time - first) / ms),
    );
  return {
    joinMs,
    joinBytes,
    idleBytes: (seen.idleBytes * s) / (plan.idleTo - plan.idleFrom) / setUp.nodes,
    broadcastBytes: seen.broadcastBytes / broadcasts,
    t50Ms: mean(timesTo(Math.ceil(setUp.nodes / 2))),
    t100Ms: mean(timesTo(setUp.nodes)),
    incomplete: broadcasts - timesTo(setUp.nodes).length,
    allDeadMs: seen.deaths < setUp.nodes - 1 ? Number.NaN : (seen.lastDeath - plan.killAt) / ms,
  };
}

/**
 * A run of its own, since the rest of the programme waits for a slow join. The same seed then joins in the same way.
 *
 * @type {(simulator: Simulator, setUp: SetUp, seed: number) => Pick<Cluster, "joinMs" | "joinBytes">}
 */
export function simulateJoin({ run, parse }, setUp, seed) {
  const known = new Set();
  const result = { joinMs: 0, joinBytes: 0 };
  /** @type {import("../../../src/simulation/trace.ts").Probe} */
  const probe = {
    messageSent(time, _node, message) {
      if (time >= joinAt && time < joinAt + 10 * s) result.joinBytes += payloadOf(message);
    },
    viewChanged(time, node, peer) {
      if (known.size < known.add(node * setUp.nodes + peer).size) result.joinMs = (time - joinAt) / ms;
    },
  };
  run(parse(scenarioText(setUp, { duration: "202 s", stop: { when: "membership", settle: "10 s" } })), {
    seed,
    probes: [probe],
  });
  return result;
}

/**
 * @param {import("../../../src/kernel/random.ts").Random} random
 * @param {SetUp} setUp
 * @param {number} joinMs
 */
function planOf(random, { nodes, gapS = 3.5, idleS = 90 }, joinMs) {
  let time = joinAt + Math.max(40 * s, Math.round(joinMs * ms) + 10 * s);
  /** @type {number[]} */
  const ends = [];
  const workload = Array.from({ length: broadcasts }, (_, index) => {
    time += random.below(s) + gapS * s;
    ends.push(time);
    return { key: `broadcast:${index}`, size: "100 B", from: 1 + random.below(nodes), at: `${time - gapS * s} ns` };
  });
  const [idleFrom, idleTo] = [time + 2 * s, time + (2 + idleS) * s];
  const [killAt, victim] = [idleTo + random.below(s), 2 + random.below(nodes - 1)];
  const faults = [{ at: `${killAt} ns`, powerOff: victim }];
  const isSpreading = (/** @type {number} */ now) => ends.some((end) => now >= end - gapS * s && now < end);
  const scenario = { duration: `${killAt + 16 * gapS * s} ns`, workload, faults };
  return { isSpreading, idleFrom, idleTo, killAt, victim, scenario };
}

/**
 * The recorder's nodes took no time to compute, and its streams had no congestion window. A scenario needs something to take time, hence the microsecond.
 *
 * @type {(setUp: SetUp, rest: object) => string}
 */
function scenarioText({ nodes, compression, latencyMs, loss, preset = "memberlist-lan", settings }, rest) {
  return JSON.stringify({
    name: "memberlist-recorded",
    protocol: { preset, ...settings, compression, joinAt: "2 s", joinWithin: "1 s" },
    cluster: { nodes, join: "first", start: { within: "1 s" } },
    network: {
      sites: { latency: latencyMs === 0 ? "1 us" : `${latencyMs} ms` },
      loss: `${100 * loss} %`,
      congestionWindow: "none", // imitates Shadow, not a real host
    },
    host: { processing: { message: "0 us", info: "0 us" } },
    ...rest,
  });
}

/** @type {(message: object) => number} */
function payloadOf(message) {
  return /** @type {import("../../../src/simulation/hosted/message.ts").HostedMessage} */ (message).compressed;
}
