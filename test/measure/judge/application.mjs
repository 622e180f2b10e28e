// Writes at an interval, and logs what its subscription really gives it.
export default function (node, host) {
  const { key, every, ttl } = host.options;
  const log = (event, key, id) => console.log(JSON.stringify({ event, node: node.id, at: host.now(), key, id }));
  node.subscribe("m:", (key, id) => id !== undefined && log("got", key, id));
  const start = host.now();
  host.every(every, () => {
    if (host.now() < start + 5000) return;
    const id = `${node.id}@${host.now()}`;
    const own = `m:${node.id}${key === "numbered" ? `:${id}` : ""}`;
    log("wrote", own, id);
    node.addInfo(own, id, ttl > 0 ? { ttl } : {});
  });
}
