// @ts-check
// Push-pull anti-entropy: in each round a node sends its items to a random peer, which answers with those that the node lacks.

/** @typedef {import("gossipsim").Item} Item */
/** @typedef {{ kind: "push" | "reply", items: Item[] }} Message */

/** @type {import("gossipsim").Protocol<{ interval: number }, Message>} */
export default {
  name: "push-pull",
  kinds: ["push", "reply"],
  options: { interval: { type: "duration", default: "200 ms", min: 1 } },
  tunable: { interval: { from: "25 ms", to: "1 s", scale: "log" } },
  start(host, { interval }) {
    /** @type {Map<string, Item>} */
    const held = new Map();
    /** What it held when the round began: an item travels one hop in a round. @type {Item[]} */
    let offered = [];
    const send = (/** @type {number} */ to, /** @type {Message} */ message) => {
      const bytes = message.items.reduce((sum, item) => sum + 8 + item.key.length + item.bytes, 1);
      host.send(to, message, { ...message, bytes });
    };
    const round = () => {
      offered = [...held.values()].filter((item) => item.expires > host.now());
      const peer = randomPeer(host);
      send(peer, { kind: "push", items: offered });
      host.after(interval, round);
    };
    host.after(interval, round);
    return {
      publish: (item) => void held.set(item.key, item),
      receive(from, { kind, items }) {
        for (const item of items) {
          if (item.version <= (held.get(item.key)?.version ?? 0)) continue;
          held.set(item.key, item);
          host.deliver(item, from);
        }
        if (kind === "reply") return;
        const theirs = new Map(items.map((item) => [item.key, item.version]));
        const lacked = offered.filter((item) => item.version > (theirs.get(item.key) ?? 0));
        if (lacked.length > 0) send(from, { kind: "reply", items: lacked });
      },
    };
  },
};

/** A neighbour in the scenario's overlay, or without one any other node. @param {import("gossipsim").ProtocolHost} host */
function randomPeer(host) {
  const { neighbours } = host;
  if (neighbours) return neighbours[Math.floor(host.random() * neighbours.length)] ?? host.id;
  return 1 + ((host.id + Math.floor(host.random() * (host.nodes - 1))) % host.nodes);
}
