// @ts-check
// Push gossip: in each round a node sends the items it holds to `fanout` random peers.

/** @typedef {import("gossipsim").Item} Item */

/** @type {import("gossipsim").Protocol<{ interval: number, fanout: number }, Item[]>} */
export default {
  name: "push",
  options: {
    interval: { type: "duration", default: "200 ms", min: 1 },
    fanout: { type: "integer", default: 1, min: 1 },
  },
  start(host, { interval, fanout }) {
    /** @type {Map<string, Item>} */
    const held = new Map();
    const isNew = (/** @type {Item} */ item) => item.version > (held.get(item.key)?.version ?? 0);
    const randomPeer = () => 1 + ((host.id + Math.floor(host.random() * (host.nodes - 1))) % host.nodes);
    const round = () => {
      const items = [...held.values()].filter((item) => item.expires > host.now());
      const bytes = items.reduce((sum, item) => sum + 8 + item.key.length + item.bytes, 0);
      for (let i = 0; i < fanout && items.length > 0; i++) host.send(randomPeer(), items, { bytes, items });
      host.after(interval, round);
    };
    host.after(interval, round);
    return {
      publish: (item) => void held.set(item.key, item),
      receive(from, items) {
        for (const item of items.filter(isNew)) {
          held.set(item.key, item);
          host.deliver(item, from);
        }
      },
    };
  },
};
