// @ts-check
// Push gossip with a fixed budget: a node that knows sends to one other at each tick, 30 times.

const tick = 200e6;
const budget = 30;

/** @type {import("../../src/protocols/protocol.ts").Protocol<{}, import("../../src/protocols/protocol.ts").Item>} */
export default {
  name: "push",
  start(host) {
    const phase = host.random() * tick;
    let knows = false;
    /** @type {(item: import("../../src/protocols/protocol.ts").Item) => void} */
    const spread = (item) => {
      knows = true;
      const size = { bytes: item.bytes, items: [item] };
      let left = budget;
      const send = () => {
        const other = 1 + Math.floor(host.random() * (host.nodes - 1));
        host.send(other < host.id ? other : other + 1, item, size);
        if (--left > 0) host.after(tick, send);
      };
      host.after(tick - ((host.now() + phase) % tick), send);
    };
    return {
      publish: spread,
      receive(from, item) {
        if (knows) return;
        host.deliver(item, from);
        spread(item);
      },
    };
  },
};
