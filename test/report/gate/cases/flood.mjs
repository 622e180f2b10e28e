// Forwards each update along a tree, and sends each neighbour a heartbeat once a second.
export default {
  name: "flood",
  period: () => 1e9,
  start(host) {
    const forward = (item, from) => {
      for (const peer of host.neighbours)
        if (peer !== from) host.send(peer, { item }, { bytes: 20 + item.bytes, items: [item] });
    };
    const beat = () => {
      for (const peer of host.neighbours) host.send(peer, "beat", 100);
      host.after(1e9, beat);
    };
    host.after(host.random() * 1e9, beat);
    return {
      publish: (item) => forward(item, 0),
      receive(from, { item }) {
        if (item === undefined) return;
        host.deliver(item, from);
        forward(item, from);
      },
    };
  },
};
