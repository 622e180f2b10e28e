// @ts-check
// A service whose largest key is written by a slow timer.
/** @type {import("../../src/node/app/interface.ts").App} */
export default function (node, host) {
  const noise = (length = 0) => Array.from({ length }, () => Math.floor(36 * host.random()).toString(36)).join("");
  host.every("2 s", () => node.addInfo(`load:${node.id}`, noise(40)));
  host.every("5 min", () => node.addInfo(`routes:${node.id}`, noise(20_000)));
}
