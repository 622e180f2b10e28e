// @ts-check
// A service that announces a large table once, its load often, and from one node a configuration now and then.
/** @type {import("../../src/node/app/interface.ts").App} */
export default function (node, host) {
  node.addInfo(`routes:${node.id}`, "r".repeat(60_000));
  const report = () => node.addInfo(`load:${node.id}`, { cpu: Math.round(100 * host.random()) }, { ttl: "10 s" });
  host.after(1000 * host.random(), () => host.every(1000, report));
  if (node.id === 1) host.every(9000, () => node.addInfo("config", { at: host.now() }));
}
