// Eager push to three peers, and a digest every second to repair what the push missed.
export default {
  name: "push-repair",
  period: () => 1e9,
  start(host) {
    const store = new Map();
    const peer = () => {
      const p = 1 + Math.floor(host.random() * (host.nodes - 1));
      return p >= host.id ? p + 1 : p;
    };
    const send = (to, items, eager) =>
      host.send(to, { items, eager }, { bytes: 16 + items.reduce((n, i) => n + 12 + i.bytes, 0), items });
    const push = (item) => {
      for (let i = 0; i < 3; i++) send(peer(), [item], true);
    };
    const tick = () => {
      host.send(peer(), { digest: new Map([...store].map(([k, i]) => [k, i.version])) }, 16 + 12 * store.size);
      host.after(1e9, tick);
    };
    host.after(Math.floor(host.random() * 1e9), tick);
    return {
      publish(item) {
        store.set(item.key, item);
        push(item);
      },
      receive(from, { digest, items, eager }) {
        if (digest) {
          const newer = [...store.values()].filter((i) => i.version > (digest.get(i.key) ?? -1));
          for (const item of newer) send(from, [item], false);
          return;
        }
        for (const item of items) {
          if (item.version <= (store.get(item.key)?.version ?? -1)) continue;
          store.set(item.key, item);
          host.deliver(item, from);
          if (eager) push(item);
        }
      },
    };
  },
};
