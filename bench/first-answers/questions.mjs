// @ts-check
// Plain questions, each as a newcomer writes it and as a careful experiment.
import { fileURLToPath } from "node:url";
import seedrandom from "seedrandom";

/**
 * @typedef {object} Question
 * @property {number} nodes
 * @property {string} protocol A preset, "module" or "application".
 * @property {string | null} overlay
 * @property {{ latency: string, names?: string[], within?: string }} sites
 * @property {"plain" | "lossy" | "thin"} links
 * @property {{ key: string, from: number | string, size: string, every?: string } | null} item Null for an application.
 */

const beside = (/** @type {string} */ path) => fileURLToPath(new URL(path, import.meta.url));
const links = { plain: {}, lossy: { loss: "1 %" }, thin: { host: { up: "2 Mbit/s" } } };

/** @param {number} number @returns {Question} */
export function question(number) {
  const random = seedrandom(`question ${number}`);
  /** @type {<Choice>(choices: Choice[]) => Choice} */
  const pick = (choices) => choices.reduce((chosen, choice, index) => (random() * (index + 1) < 1 ? choice : chosen));
  const overlay = random() < 0.5 ? pick(["ring", "tree", "random", "small-world", "scale-free"]) : null;
  const protocol = overlay
    ? "cockroach-25.4"
    : pick(["cockroach-25.4", "gossipsim", "memberlist-lan", "module", "application"]);
  const item = pick([
    { key: "config", from: 1, size: "500 B" },
    { key: "config", from: 1, size: "500 B", every: "1 s" },
    { key: "load:{node}", from: "all", size: "64 B", every: "5 s" },
  ]);
  return {
    nodes: number % 20 === 0 ? 150 : pick([16, 24, 32]),
    protocol,
    overlay,
    sites: pick([{ latency: "1 ms" }, { latency: "10 ms" }, { names: ["a", "b"], latency: "40 ms", within: "40 ms" }]),
    links: pick(["plain", "plain", "plain", "lossy", "thin"]),
    item: protocol === "application" ? null : item,
  };
}

/** @param {Question} asked @returns {string} */
export function describe({ nodes, overlay, protocol, sites, links, item }) {
  return [nodes, overlay ?? protocol, sites.latency, links, item ? (item.every ?? "once") : "2 s"].join(", ");
}

/** What the question itself says. @param {Question} asked */
function essentials({ nodes, protocol, overlay, sites, item, ...asked }) {
  const preset = protocol === "application" ? "gossipsim" : protocol;
  return {
    protocol: protocol === "module" ? { module: beside("../../examples/protocols/push.mjs") } : { preset },
    cluster: { nodes, ...(overlay && { overlay }) },
    network: { sites, ...links[asked.links] },
    workload: [item ?? { module: beside("reporter.mjs") }],
  };
}

/** @param {Question} asked @param {number} version @returns {object} */
export function plainScenario(asked, version) {
  return { ...(version === 2 ? { version } : { name: "plain", duration: "20 s" }), seeds: 5, ...essentials(asked) };
}

/** In seconds. The window opens after memberlist's first push/pull, and holds whole periods of every workload. */
export const careful = { from: 65, to: 125 };

/**
 * It has no version and no `auto`, so that it shares none of the decisions under test.
 *
 * @param {Question} asked @param {number} seed @returns {object}
 */
export function carefulScenario(asked, seed) {
  const { nodes, overlay, sites, item } = asked;
  const from = `${careful.from} s`;
  return {
    ...essentials(asked),
    name: "careful",
    seed,
    duration: `${careful.to} s`,
    cluster: {
      nodes,
      descriptors: true,
      ...(overlay && { overlay: { kind: overlay, ...(!["ring", "tree"].includes(overlay) && { seed }) } }),
      ...(sites.names && { locality: "region={site}" }),
    },
    ...(item && { workload: [{ ...item, at: from, ...(item.every && { phase: "random" }) }] }),
    measure: { from },
  };
}
