// Sends each new item to the next two nodes, once, and logs what it really receives.
export default {
  name: "relay",
  start(host) {
    const seen = new Set();
    const pass = (event, item) => {
      seen.add(item.version);
      console.log(JSON.stringify({ event, node: host.id, at: host.now() / 1e6, key: item.key, id: item.version }));
      for (const step of [0, 1]) host.send(1 + ((host.id + step) % host.nodes), item, { bytes: 40, items: [item] });
    };
    return {
      publish: (item) => pass("wrote", item),
      receive(from, item) {
        if (seen.has(item.version)) return;
        host.deliver(item, from);
        pass("got", item);
      },
    };
  },
};
