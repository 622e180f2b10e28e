// @ts-check
/** @type {import("../../src/node/app/interface.ts").App} */
export default function (node, host) {
  node.addInfo(`svc:${node.id}`, { url: `http://n${node.id}:80` });
  node.addInfo(`ver:${node.id}`, "1.2.3");
  const offset = host.random() * 2000;
  const period = 2000;
  host.after(offset, () =>
    host.every(period, () =>
      node.addInfo(`load:${node.id}`, { cpu: Math.round(host.random() * 100) }, { ttl: "15 s" }),
    ),
  );
}
