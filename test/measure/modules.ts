/** Small protocols and an application, as the files of a scenario. */
export const modules = {
  // Passes each new item on once: to its neighbours, or without an overlay to `fanout` random nodes.
  "flood.mjs": `export default {
    name: "flood",
    options: { fanout: { type: "integer", default: 2 }, failsAt: { type: "duration", default: "1 h" } },
    period: () => 1,
    start(host, { fanout, failsAt }) {
      const seen = new Set();
      const pass = (item, from) => {
        if (host.now() > failsAt) throw new Error("out of data");
        seen.add(item.version);
        const peers = new Set(host.neighbours?.filter((peer) => peer !== from));
        while (!host.neighbours && peers.size < fanout)
          peers.add(1 + ((host.id + Math.floor(host.random() * (host.nodes - 1))) % host.nodes));
        for (const peer of peers) host.send(peer, item, { bytes: item.bytes, items: [item] });
      };
      return {
        publish: pass,
        receive(from, item) {
          if (seen.has(item.version)) return;
          host.deliver(item, from);
          pass(item, from);
        },
      };
    },
  };`,
  // Anti-entropy: asks a random neighbour for what it lacks, so no copy travels between nodes that agree.
  "pull.mjs": `export default {
    name: "pull",
    options: { interval: { type: "duration", default: "200 ms" } },
    start(host, { interval }) {
      const held = new Map();
      const round = () => {
        const peers = host.neighbours ?? Array.from({ length: host.nodes }, (_, at) => at + 1);
        const digest = new Map([...held].map(([key, item]) => [key, item.version]));
        host.send(peers[Math.floor(host.random() * peers.length)], { digest }, 8);
        host.after(interval, round);
      };
      host.after(interval, round);
      return {
        publish: (item) => void held.set(item.key, item),
        receive(from, { digest, items = [] }) {
          for (const item of items.filter(({ key, version }) => version > (held.get(key)?.version ?? 0))) {
            held.set(item.key, item);
            host.deliver(item, from);
          }
          const lacked = [...held.values()].filter(({ key, version }) => digest && version > (digest.get(key) ?? 0));
          const bytes = lacked.reduce((sum, item) => sum + Math.max(200, item.bytes), 0);
          if (lacked.length > 0) host.send(from, { items: lacked }, { bytes, items: lacked });
        },
      };
    },
  };`,
  // Pushes its state to a random neighbour, and tells the simulator of no item or delivery.
  "register.mjs": `export default {
    name: "register",
    options: { interval: { type: "duration", default: "200 ms" } },
    start(host, { interval }) {
      let value = 0;
      const round = () => {
        host.send(host.neighbours[Math.floor(host.random() * host.neighbours.length)], value, 8);
        host.after(interval, round);
      };
      host.after(interval, round);
      host.state(() => value);
      return { publish: () => void value++, receive: (_, other) => void (value = Math.max(value, other)) };
    },
  };`,
  // Sends a heartbeat every second, and its item with every 40th.
  "heartbeats.mjs": `export default {
    name: "heartbeats",
    start(host) {
      let [held, ticks] = [null, 0];
      const tick = () => {
        const item = ++ticks % 40 === 0 && held;
        for (const peer of host.neighbours) host.send(peer, { item }, item ? { bytes: item.bytes, items: [item] } : 8);
        host.after(1e9, tick);
      };
      host.after(1e9, tick);
      return {
        publish: (item) => void (held = item),
        receive(from, { item }) {
          if (item && !held) host.deliver((held = item), from);
        },
      };
    },
  };`,
  "app.mjs": `export default function (node, host) {
    const { ttl = "10 s", every = "2 s", atStart = false } = host.options;
    if (atStart) node.addInfo("hello/" + node.id, 1);
    else host.every(every, () => node.addInfo("load:" + node.id, host.now(), { ttl }));
  }`,
};
