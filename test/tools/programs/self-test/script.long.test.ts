// The self-test as test/node-versions.sh runs it, with the changes that must precede the runtime's loading.

import { join } from "node:path";
import { expect, test } from "vitest";
import { folderWith } from "../../../cli/support.ts";
import { run } from "../../../package/support.ts";

async function selfTestAfter(change: string) {
  const folder = folderWith({ "other.cjs": change });
  await run(folder, "node", [join(import.meta.dirname, "build.mjs"), "self-test.mjs"]);
  return run(folder, "node", ["--require", "./other.cjs", "self-test.mjs"]);
}

const changedUndici = (from, to) => `const { binding } = process, name = "internal/deps/undici/undici";
  process.binding = (id) => id === "natives" ? { [name]: binding(id)[name].replaceAll("${from}", "${to}") } : binding(id);`;

test("this Node.js passes all checks", async () => {
  const { code, out, err } = await selfTestAfter("");
  expect(code, out + err).toBe(0);
});

// self-test.test.ts breaks the other internals.
test.each([
  ["draining microtasks", "process._tickCallback = () => {};"],
  ["waiting for immediates", "process.getActiveResourcesInfo = () => [];"],
  ["fetch", changedUndici("globalThis", "(0, eval)('this')")],
  ["fetch", changedUndici("node:net", "node:absent")],
  ["resuming TLS 1.2", 'require("tls").TLSSocket.prototype.getSession = () => {};'],
])("a Node.js fails if %s has changed", async (name, change) => {
  const { code, out } = await selfTestAfter(change);
  expect([code, out]).toEqual([1, expect.stringContaining(`not working: ${name}`)]);
});
