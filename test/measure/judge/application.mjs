// Writes at an interval, and logs what its subscription really gives it.
export default function (node, host) {
  const { key, every, ttl, end } = host.options;
  const log = (event, key, id) => console.log(JSON.stringify({ event, node: node.id, at: host.now(), key, id }));
  node.subscribe("m:", (key, id) => id !== undefined && log("got", key, id));
  const start = host.now();
  host.every(every, () => {
    if (host.now() < start + 5000) return;
    // In whole milliseconds, the log could not tell a write at the end from one just after it.
    if (host.now() % 3_600_000 === end) return;
    const id = `${node.id}@${host.now()}`;
    const own = `m:${node.id}${key === "numbered" ? `:${id}` : ""}`;
    log("wrote", own, id);
    node.addInfo(own, id, ttl > 0 ? { ttl } : {});
  });
}
