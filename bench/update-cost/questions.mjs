// @ts-check
// Plain scenarios about the cost of an update.
import { fileURLToPath } from "node:url";
import seedrandom from "seedrandom";

/**
 * @typedef {object} Question
 * @property {number} nodes
 * @property {string} protocol A preset, or a module of examples/protocols.
 * @property {string | null} overlay
 * @property {{ latency: string, names?: string[], within?: string }} sites
 * @property {string} loss
 * @property {{ key: string, from: number | string, size: string, every?: string }} item
 */

/** These send each update a bounded number of times, so that a twin run shows its cost. */
export const boundedProtocols = ["cockroach-25.4", "cockroach-25.4", "memberlist-lan", "forward-once", "rumour"];

/** These also repair by anti-entropy or audits, which the first key sets off. */
export const repairingProtocols = ["gossipsim", "gossipsim", "consul-lan", "dskit", "push-pull"];

const modules = ["forward-once", "rumour", "push-pull"];

/** @param {number} number @param {readonly string[]} protocols @returns {Question} */
export function question(number, protocols = boundedProtocols) {
  const random = seedrandom(`update cost ${number}`);
  /** @type {<Choice>(choices: readonly Choice[]) => Choice} */
  const pick = (choices) => choices.reduce((chosen, choice, index) => (random() * (index + 1) < 1 ? choice : chosen));
  const protocol = pick(protocols);
  const keepsToOverlay = protocol === "cockroach-25.4" || protocol === "forward-once";
  // memberlist gossips only what fits into a packet, and a module's datagram holds 64 KiB.
  const large = modules.includes(protocol) ? "40 KiB" : /^(cockroach|gossipsim)/.test(protocol) ? "200 KiB" : "400 B";
  const medium = /^(consul|dskit)/.test(protocol) ? "300 B" : "1 KiB";
  return {
    nodes: pick([16, 24, 32]),
    protocol,
    overlay: keepsToOverlay ? pick([null, null, "ring", "tree", "random", "star"]) : null,
    sites: pick([{ latency: "1 ms" }, { latency: "10 ms" }, { names: ["a", "b"], latency: "40 ms", within: "40 ms" }]),
    loss: pick(["0 %", "0 %", "0 %", "2 %"]),
    item: pick([
      { key: "config", from: 1, size: "100 B" },
      { key: "config", from: 1, size: medium },
      { key: "config", from: 1, size: large },
      { key: "config", from: 1, size: "400 B", every: "10 s" },
      { key: "config", from: 1, size: "400 B", every: "1 s" },
      { key: "load:{node}", from: "all", size: "64 B", every: "5 s" },
    ]),
  };
}

/** @param {Question} asked @returns {string} */
export function describe({ nodes, protocol, overlay, sites, loss, item }) {
  const what = `${item.size} from ${item.from} ${item.every ? `every ${item.every}` : "once"}`;
  return [nodes, protocol, overlay ?? "any peers", sites.latency, `${loss} loss`, what].join(", ");
}

/** @param {Question} asked @returns {Record<string, unknown>} */
export function fieldsOf({ nodes, protocol, overlay, sites, loss, item }) {
  const module = fileURLToPath(new URL(`../../examples/protocols/${protocol}.mjs`, import.meta.url));
  return {
    version: 2,
    name: "question",
    protocol: modules.includes(protocol) ? { module } : { preset: protocol },
    // Without a workload a fixed overlay would turn its descriptors on, so the twins must both have them.
    cluster: { nodes, ...(overlay && { overlay }), ...(protocol === "cockroach-25.4" && { descriptors: true }) },
    network: { sites, loss },
    workload: [item],
  };
}
