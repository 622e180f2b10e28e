// @ts-check
// Simulates a recorded case, and computes the figures of its recording.
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { PacedSender } from "#built/gossip/extension/paced-sender";
import { simulate } from "#built/index";

/**
 * @typedef {typeof import("../../../src/index.ts")} Library
 * @typedef {{ name: string, nodes?: number[], size: number, start: number, every: number, until: number }} Writes
 * @typedef {object} Conditions
 * @property {number} rtt
 * @property {number} seconds
 * @property {number} [nodes]
 * @property {number} [west] How many of the nodes are on the first side.
 * @property {number} [loss]
 * @property {number} [up]
 * @property {number} [link]
 * @property {number} [buffer]
 * @property {boolean} [shapedAtHost]
 * @property {[number, number]} [cut]
 * @property {string} [cc] The congestion control, if not CUBIC.
 * @property {import("./traffic.mjs").Flow[]} [flows]
 * @property {Writes[]} [writes]
 * @typedef {Record<string, number>} Figures
 * @typedef {{ id: string, isBlind?: boolean, conditions: Conditions, real: Figures }} Recording
 * @typedef {{ name: string, sent: number, arrived: number | undefined }} Delivery
 * @typedef {{ wire: number, deliveries: Delivery[] }} Run
 */

/** @type {Recording[]} */
export const recordings = readFileSync(new URL("recordings.jsonl", import.meta.url), "utf8")
  .trim()
  .split("\n")
  .map((line) => JSON.parse(line));

/** @type {(values: number[]) => number} */
export const mean = (values) => values.reduce((sum, value) => sum + value, 0) / values.length;

/**
 * Pools several seeds where packets are lost at random. Library nodes need more: a run has as few as 15 writes, and any
 * change to the node moves the losses to other packets.
 *
 * @type {(library: Library, recording: Recording) => Promise<Figures>}
 */
export async function simulateRecording(library, { conditions, real }) {
  const pooled = conditions.flows ? 3 : 30;
  const runs = [];
  for (let seed = 1; seed <= (conditions.loss ? pooled : 1); seed++)
    runs.push(await (conditions.flows ? runFlows : runWrites)(library, conditions, seed));
  return figuresOf(runs, conditions, real);
}

/** @type {(library: Library, conditions: Conditions) => ReturnType<Library["parseScenario"]>} */
function scenarioOf(
  library,
  { nodes = 2, west = 1, rtt, loss = 0, up, link, buffer, shapedAtHost, cut, seconds, flows },
) {
  const groups = Array.from({ length: nodes }, (_, index) => ({
    name: `host${index + 1}`,
    nodes: 1,
    site: index < west ? "west" : "east",
    ...(!flows && { startDelay: `${index * 300} ms` }),
    ...(up && index === 0 && { host: { up: `${up} Mbit/s` } }),
  }));
  const network = {
    sites: { names: ["west", "east"], latency: `${rtt / 2} ms`, within: "0.5 ms" },
    loss: `${loss} %`,
    ...(link && { links: [{ between: ["west", "east"], rate: `${link} Mbit/s` }] }),
    ...(buffer && !shapedAtHost && { buffer: `${buffer} B` }),
    ...(!flows && { transport: { compression: "snappy" } }),
  };
  const faults = cut ? [{ at: `${cut[0]} s`, for: `${cut[1] - cut[0]} s`, partition: [["west"], ["east"]] }] : [];
  const program = fileURLToPath(new URL("traffic.mjs", import.meta.url));
  const protocol = flows && { program, options: { flows: JSON.stringify(flows) } };
  // Programs are asked for their results before the run ends.
  const duration = `${flows ? seconds + 1 : seconds} s`;
  const declared = { name: "network", duration, workload: [], cluster: { groups }, network, faults, protocol };
  return library.defineScenario(JSON.parse(JSON.stringify(declared)));
}

/** @type {(library: Library, conditions: Conditions, seed: number) => Promise<Run>} */
async function runFlows(library, conditions, seed) {
  /** @type {import("../../../src/index.ts").Simulation<{ results(): number[][][] }>} */
  const sim = await library.Simulation.start(scenarioOf(library, conditions), { seed, allowCode: true });
  await sim.advance(`${conditions.seconds} s`);
  const [departures, arrivals] = [await sim.node(1).results(), await sim.node(2).results()];
  const deliveries = (conditions.flows ?? []).flatMap(({ name }, group) =>
    (departures[group] ?? []).flatMap((times, flow) =>
      times.map((sent, index) => ({ name, sent, arrived: arrivals[group]?.[flow]?.[index] })),
    ),
  );
  return { wire: Number((await sim.stop()).metrics["bytes.wire"]), deliveries };
}

/**
 * A write has arrived when all other nodes have it.
 *
 * @type {(library: Library, conditions: Conditions, seed: number) => Run}
 */
function runWrites(library, conditions, seed) {
  /** @type {Map<string, Delivery & { missing: number }>} */
  const byKey = new Map();
  /** @type {number} */
  let zero;
  const { metrics } = simulateAsRecorded(scenarioOf(library, conditions), {
    seed,
    app(node, host) {
      zero ??= host.now();
      const now = () => host.now() - zero;
      for (const { name, nodes, size, start, every, until } of conditions.writes ?? []) {
        const own = `${name}:${node.id}:`;
        node.subscribe(`${name}:`, (key) => {
          const delivery = key.startsWith(own) ? undefined : byKey.get(key);
          if (delivery && --delivery.missing === 0) delivery.arrived = now();
        });
        if (nodes && !nodes.includes(node.id)) continue;
        for (let index = 0; start + index * every < until; index++)
          host.after(Math.round(start + (index + host.random()) * every - now()), () => {
            byKey.set(own + index, { name, sent: now(), arrived: undefined, missing: Number(conditions.nodes) - 1 });
            node.addInfo(
              own + index,
              new Uint8Array(size).map(() => host.random() * 256),
            );
          });
      }
    },
  });
  return { wire: Number(metrics["bytes.wire"]), deliveries: [...byKey.values()] };
}

/**
 * The recorded nodes batched on quiet links too. Today's do not, and the time that they save is no error of the network
 * model.
 *
 * @type {Library["simulate"]}
 */
function simulateAsRecorded(scenario, options) {
  const { batchWait } = PacedSender.prototype;
  PacedSender.prototype.batchWait = (batchDelay) => batchDelay;
  try {
    return simulate(scenario, options);
  } finally {
    PacedSender.prototype.batchWait = batchWait;
  }
}

/**
 * A percentile's `.low` and `.high` lie two standard errors of its rank away, for samples as large as the simulated and
 * the `real` one.
 *
 * @type {(runs: Run[], conditions: Conditions, real: Figures) => Figures}
 */
function figuresOf(runs, { flows, writes, cut }, real) {
  /** @type {Figures} */
  const figures = { wire: mean(runs.map(({ wire }) => wire)) };
  for (const { name } of flows ?? writes ?? []) {
    const all = runs.flatMap(({ deliveries }) => deliveries.filter((delivery) => delivery.name === name));
    const done = all.flatMap(({ sent, arrived }) => (arrived === undefined ? [] : [{ sent, arrived }]));
    const delays = done.map(({ sent, arrived }) => arrived - sent).sort((a, b) => a - b);
    figures[`${name}.delivered`] = done.length / all.length;
    figures[`${name}.mean`] = mean(delays);
    /** @type {(p: number) => number} */
    const percentile = (p) =>
      Number(delays[Math.min(Math.max(Math.floor((delays.length * p) / 100), 0), delays.length - 1)]);
    for (const p of [50, 90, 99]) {
      const error = 2 * Math.sqrt(p * (100 - p) * (1 / delays.length + 1 / Number(real[`${name}.count`])));
      figures[`${name}.p${p}`] = percentile(p);
      figures[`${name}.p${p}.low`] = percentile(p - error);
      figures[`${name}.p${p}.high`] = percentile(p + error);
    }
    if (!cut) continue;
    const [from, to] = [cut[0] * 1000, cut[1] * 1000];
    const held = done.filter(({ sent, arrived }) => sent > from && sent < to && arrived > to);
    figures[`${name}.afterHeal`] = mean(held.map(({ arrived }) => arrived - to));
  }
  return figures;
}
