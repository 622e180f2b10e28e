// @ts-check
// A service registry. The same file runs on real nodes (main.mjs) and on simulated ones (scenario.yaml).

/** @typedef {import("gossipsim/gossip").GossipNode} GossipNode */
/** @typedef {{ service: string, url: string, nodeId: number }} Instance */

/**
 * Announces an instance of a service for as long as the node runs.
 *
 * @param {GossipNode} node
 * @param {import("gossipsim/gossip").AppHost<unknown>} host
 * @param {{ service: string, url: string }} instance
 * @returns {() => void} withdraws it
 */
export function register(node, host, { service, url }) {
  const key = `service:${service}:${node.id}`;
  // Membership tells quickly who is alive. The TTL only clears away what dead nodes leave behind, so it can be long.
  const announce = () => node.addInfo(key, { service, url, nodeId: node.id }, { ttl: "3 min" });
  announce();
  const cancel = host.every("1 min", announce);
  return () => {
    cancel();
    node.removeInfo(key);
  };
}

/**
 * The instances of one service, or of all, whose nodes are alive.
 *
 * @param {GossipNode} node
 * @param {string} [service]
 * @returns {Instance[]}
 */
export function lookup(node, service) {
  const alive = new Set(node.members().map(({ id }) => id));
  /** @type {Map<string, Instance>} */
  const instances = node.getInfos(service === undefined ? "service:" : `service:${service}:`);
  return [...instances.values()].filter(({ nodeId }) => alive.has(nodeId));
}

/**
 * Calls back whenever `lookup` may have a new answer.
 *
 * @param {GossipNode} node
 * @param {() => void} changed
 */
export function watch(node, changed) {
  node.subscribe("service:", changed);
  node.on("join", changed);
  node.on("leave", changed);
}

/** @type {import("gossipsim/gossip").App<{ service: string, url: string }>} */
const app = (node, host) => register(node, host, host.options);

export default app;
