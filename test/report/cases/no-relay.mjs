// @ts-check
// A broken flood: a node tells its neighbours, and they pass nothing on.

/** @type {import("gossipsim").Protocol<object, import("gossipsim").Item>} */
export default {
  name: "no-relay",
  start: (host) => ({
    publish(item) {
      for (const peer of host.seeds) host.send(peer, item, { bytes: item.bytes, items: [item] });
    },
    receive: (from, item) => host.deliver(item, from),
  }),
};
