// @ts-check
// An application that publishes its load, subscribes to the others', and reads them all now and then.

/** @type {import("gossipsim").App} */
export default function (node, host) {
  const table = new Map();
  node.subscribe("load:", (key, value) => table.set(key, value));
  host.every("10 s", () => node.addInfo(`load:${node.id}`, { cpu: host.random(), up: true }, { ttl: "30 s" }));
  host.every("5 s", () => host.gauge("known", node.getInfos("load:").size));
}
