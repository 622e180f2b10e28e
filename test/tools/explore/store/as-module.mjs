import { store } from "./store.mjs";

const disks = [];
export default {
  name: "store",
  options: {
    bug: {
      type: "choice",
      of: ["none", "no-retry", "resurrect", "restart", "wall-clock", "dedup", "storm"],
      default: "none",
    },
  },
  start(host, { bug }) {
    disks[host.id] ??= [];
    const disk = disks[host.id];
    const node = store(host, bug, {
      send: (to, message) => host.send(to, message, 20 + 60 * (message.all?.length ?? 1)),
      after: (f, ms) => host.after(ms * 1e6, f),
      now: () => host.wallTime() / 1e6,
      load: () => [...disk],
      save: (entry) => disk.push(entry),
    });
    return { receive: node.receive, publish: (item) => node.publish(item.key, `v${item.version}`) };
  },
};
