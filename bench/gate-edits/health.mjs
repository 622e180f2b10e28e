// @ts-check
// A service without a slow timer.
/** @type {import("../../src/node/app/interface.ts").App} */
export default function (node, host) {
  host.every("5 s", () => node.addInfo(`health:${node.id}`, host.random()));
}
