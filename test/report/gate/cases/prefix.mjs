export default function (node, host) {
  const text = (length) => Uint8Array.from({ length }, () => host.random() * 256);
  host.every("200 ms", () => node.addInfo(`svc:load:${node.id}`, text(100)));
  if (node.id === 1) node.addInfo("svc:schema", text(600));
  if (node.id === 2) host.every("7 s", () => node.addInfo("svc:routes", text(1000)));
}
