// @ts-check
// A service registry. The same file runs on real nodes (main.mjs) and on simulated ones (scenario.yaml).

/** @typedef {{ service: string, url: string }} Instance */

/**
 * The instances of one service, or of all.
 *
 * @param {import("gossipsim/gossip").GossipNode} node
 * @param {string} [service]
 * @returns {Instance[]}
 */
export function lookup(node, service) {
  /** @type {Map<string, Instance>} */
  const instances = node.getInfos(service === undefined ? "service:" : `service:${service}:`);
  return [...instances.values()];
}

/**
 * Announces an instance of a service for as long as the node is a member.
 *
 * @type {import("gossipsim/gossip").App<Instance>}
 */
const app = (node, { options: { service, url } }) =>
  node.addInfo(`service:${service}:${node.id}`, { service, url }, { ephemeral: true });

export default app;
