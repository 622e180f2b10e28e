// The inside of a program's thread, with the test in the place of its parent.

import { syncBuiltinESMExports } from "node:module";
import threads from "node:worker_threads";
import { crc32 } from "node:zlib";
import { expect, onTestFinished, test } from "vitest";
import { steppedScenario } from "../../../src/library/simulation.ts";
import { provideProgramRuntime } from "../../../src/runner/code/user-code.ts";
import { folderWith } from "../../cli/support.ts";
import { saveBuiltins } from "./patched-thread.ts";

/** What the thread posts until it blocks, without its progress. */
async function serve(order: object): Promise<object[]> {
  const [restore, { parentPort, workerData }, posted] = [saveBuiltins(), threads, []];
  const use = (fields: object) => syncBuiltinESMExports(Object.assign(threads, fields));
  onTestFinished(() => {
    restore();
    use({ parentPort, workerData });
    provideProgramRuntime(undefined);
  });
  // Stryker runs tests in a thread, where Vitest loads modules through the same port.
  const postMessage = (message) =>
    ["progress", "value", "error"].some((key) => key in message)
      ? posted.push(message)
      : parentPort.postMessage(message);
  use({ parentPort: { postMessage }, workerData: { disks: folderWith({}) } });
  const { serveProgram } = await import("../../../src/tools/programs/thread.ts");
  await Promise.all([new Promise((wait) => Object.assign(Atomics, { wait })), serveProgram(order)]);
  return posted.filter((message) => !("progress" in message));
}

test("a strict task posts its result and a checksum for each send", async () => {
  const source = `module.exports = ({ id }) => {
    if (id === 2) require("dgram").createSocket("udp4").send("hello", 9, "node-1");
  };`;
  const scenario = steppedScenario({
    duration: "2 s",
    protocol: { program: `${folderWith({ "a.cjs": source })}/a.cjs` },
    cluster: { nodes: 2 },
    network: { sites: { latency: "1 ms" } },
  });
  const job = {
    scenario: { ...scenario, protocol: { ...scenario.protocol, isStrict: true } },
    seed: 1,
    wire: "counted",
  };
  expect(await serve({ task: { kind: "summarize", job } })).toEqual([
    { value: { result: expect.any(Object), checksums: [crc32("hello", 1) | 0] } },
  ]);
});
