// @ts-check
// Rumour mongering with feedback and a counter (Demers et al., 1987): a node pushes a rumour to a random peer in each round,
// and loses interest after `k` pushes in a row to peers that knew it when the round began. Some nodes never hear it: the residue.

/** @typedef {import("gossipsim").Item} Item */
/** @typedef {{ item: Item, knew?: boolean }} Message */

/** @type {import("gossipsim").Protocol<{ interval: number, k: number }, Message>} */
export default {
  name: "rumour",
  kinds: ["rumour", "feedback"],
  metrics: { removed: { label: "rumours given up" } },
  options: {
    interval: { type: "duration", default: "200 ms", min: 1 },
    k: { type: "integer", default: 2, min: 1 },
  },
  tunable: { interval: { from: "25 ms", to: "1 s", scale: "log" }, k: { from: 1, to: 12 } },
  start(host, { interval, k }) {
    /** @type {Map<string, { item: Item, heardIn: number, useless: number }>} */
    const rumours = new Map();
    let rounds = 0;
    const learn = (/** @type {Item} */ item) => void rumours.set(item.key, { item, heardIn: rounds, useless: 0 });
    const round = () => {
      rounds++;
      for (const { item, useless } of rumours.values()) {
        if (useless >= k) continue;
        const peer = randomPeer(host);
        host.send(peer, { item }, { bytes: 8 + item.key.length + item.bytes, items: [item] });
      }
      host.after(interval, round);
    };
    host.after(interval, round);
    return {
      publish: learn,
      receive(from, { item, knew }) {
        const own = rumours.get(item.key);
        if (knew === undefined) {
          const isNew = own === undefined || item.version > own.item.version;
          host.send(from, { item, knew: !isNew && own.heardIn < rounds }, { kind: "feedback", bytes: 9 });
          if (!isNew) return;
          learn(item);
          host.deliver(item, from);
        } else if (own?.item === item && own.useless < k) {
          own.useless = knew ? own.useless + 1 : 0;
          if (own.useless === k) host.count("removed");
        }
      },
    };
  },
};

/** A neighbour in the scenario's overlay, or without one any other node. @param {import("gossipsim").Host} host */
function randomPeer(host) {
  const { neighbours } = host;
  if (neighbours) return neighbours[Math.floor(host.random() * neighbours.length)] ?? host.id;
  return 1 + ((host.id + Math.floor(host.random() * (host.nodes - 1))) % host.nodes);
}
