export default function (node, host) {
  const write = () =>
    node.addInfo(`q:${node.id}`, String(Math.floor(host.random() * 1e6)).padEnd(400, "x"), { ttl: "9 s" });
  host.after(host.random() * 900, () => host.every(900, write));
}
