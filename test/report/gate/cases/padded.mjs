// Reports often, and once writes a value that compresses to almost nothing.
export default function (node, host) {
  host.every(500, () => node.addInfo(`load:${node.id}`, "idle", { ttl: "10 s" }));
  if (node.id === 1) host.after(5250, () => node.addInfo("config", "x".repeat(1000)));
}
