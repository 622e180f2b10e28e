// Each node renews its endpoint every 5 s. `bug` stands in for an edit to the code.
export default function (node, host) {
  const { bug } = host.options;
  let count = 0;
  const register = () => {
    count++;
    const key = bug === "one-key" ? "svc:0" : bug === "leak" ? `svc:${node.id}${count}` : `svc:${node.id}`;
    if (bug === "delete" && count > 1) node.removeInfo(key);
    else
      node.addInfo(
        key,
        { host: `10.0.0.${node.id}`, port: 8080 },
        bug === "leak" ? {} : { ttl: bug === "ttl" ? "1.5 s" : "15 s" },
      );
  };
  if (bug === "silent") return;
  if (bug === "throws") node.subscribe("svc:", (_key, value) => value.address.port);
  host.after(1000 + 200 * node.id, () => {
    register();
    host.every("5 s", register);
  });
}
