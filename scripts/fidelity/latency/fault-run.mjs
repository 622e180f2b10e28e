import { run } from "../../built-simulator.mjs";

const second = 1e9;
/** How long a run goes on after the fault, or after the restart, in seconds. */
const aftermath = 15;

/**
 * Loses a node as in the recordings: at `at` (seconds), the one other than node 1 that has the most clients. `load` gives the scenario with further
 * settings.
 */
export function faultRun(load, { kind, at, downFor }, seed) {
  const before = new ConnectionWatch();
  run({ ...load([]), duration: at * second }, { seed, probes: [before] });
  const victim = before.busiestServer();
  const restart = downFor === null ? "" : `, restart: ${downFor} s`;
  const fault = `faults=[{ at: ${at} s, ${kind}: ${victim}${restart} }]`;
  const watch = new FaultWatch({ victim, from: at * second, to: (at + (downFor ?? aftermath)) * second });
  run({ ...load([fault]), duration: (at + (downFor ?? 0) + aftermath) * second }, { seed, probes: [watch] });
  return watch.metrics;
}

class ConnectionWatch {
  states = new Map();

  nodeUp(_time, node, state) {
    this.states.set(node, state);
  }

  /** Pairs of client and server that the server has accepted. */
  edges() {
    return [...this.states].flatMap(([node, { server }]) =>
      server.connectedNodes().map(({ peerId }) => [peerId, node]),
    );
  }

  busiestServer() {
    const edges = this.edges();
    const clients = (server) => edges.filter(([, peer]) => peer === server).length;
    const others = [...this.states.keys()].filter((node) => node !== 1);
    return others.reduce((most, node) => (clients(node) > clients(most) ? node : most));
  }
}

/** What the survivors do between `from` and `to`, and how long the victim then takes to be back. Times in milliseconds; null where it did not happen. */
class FaultWatch extends ConnectionWatch {
  metrics = {
    noticed: null,
    whole: null,
    sentinelGap: 0,
    edgesBefore: 0,
    edgesAfter: 0,
    knowsAll: null,
    knownToAll: null,
  };
  #victim;
  #from;
  #to;
  #sentinels = new Map();
  #known = new Set();
  #knowing = new Set();

  constructor({ victim, from, to }) {
    super();
    this.#victim = victim;
    this.#from = from;
    this.#to = to;
  }

  stored(time, node, { key, originStamp }) {
    if (key === "sentinel" && time < this.#to && node !== this.#victim) this.#sentinel(time, node);
    if (time < this.#to || !key.startsWith("node:")) return;
    const since = (time - this.#to) / 1e6;
    if (node === this.#victim) {
      this.#known.add(key);
      if (this.#known.size === this.states.size) this.metrics.knowsAll ??= since;
    }
    if (key === `node:${this.#victim}` && originStamp >= this.#to) {
      this.#knowing.add(node);
      if (this.#knowing.size === this.states.size) this.metrics.knownToAll ??= since;
    }
  }

  /** The longest time without a new sentinel. */
  #sentinel(time, node) {
    const last = this.#sentinels.get(node);
    this.#sentinels.set(node, time);
    if (time >= this.#from) this.metrics.sentinelGap = Math.max(this.metrics.sentinelGap, (time - last) / 1e6);
  }

  connection(time, node, { type, peerId }) {
    if (time >= this.#to) return;
    if (time < this.#from) {
      this.metrics.edgesBefore = this.edges().length;
      return;
    }
    const since = (time - this.#from) / 1e6;
    if ((type === "hung-up" || type === "left") && node !== this.#victim && peerId === this.#victim)
      this.metrics.noticed = since;
    const survivors = [...this.states.keys()].filter((other) => other !== this.#victim);
    const edges = this.edges().filter((edge) => !edge.includes(this.#victim));
    this.metrics.edgesAfter = edges.length;
    this.metrics.whole = isConnected(survivors, edges) ? (this.metrics.whole ?? since) : null;
  }
}

function isConnected(nodes, edges) {
  const reached = new Set(nodes.slice(0, 1));
  for (let size = 0; size < reached.size;) {
    size = reached.size;
    for (const [a, b] of edges) if (reached.has(a) || reached.has(b)) reached.add(a).add(b);
  }
  return reached.size === nodes.length;
}
