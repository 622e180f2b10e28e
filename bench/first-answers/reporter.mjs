// @ts-check
// An application that registers at its start, and then reports every two seconds.

/** @type {import("gossipsim").App} */
export default function reporter(node, host) {
  const report = () =>
    node.addInfo(
      `load:${node.id}`,
      Array.from({ length: 8 }, () => host.random()),
    );
  report();
  host.after(host.random() * 2000, () => host.every("2 s", report));
}
