// Simulated nodes in the test's own thread, which run the test's closures.

import dns from "node:dns";
import { isIP } from "node:net";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, expect, test } from "vitest";
import { Simulation, steppedScenario } from "../../../src/library/simulation.ts";
import type { ProgramHost } from "../../../src/protocols/program.ts";
import { provideProgramRuntime } from "../../../src/runner/code/user-code.ts";
import { SteppedRun } from "../../../src/runner/stepping/stepped-run.ts";
import { newDiskFolder, removeDiskFolder } from "../../../src/runner/threads/disk-folders.ts";
import { virtualizeBuiltins } from "../../../src/tools/programs/builtins/install.ts";
import { lifeInTurn, outsideTurn, perLife } from "../../../src/tools/programs/life.ts";
import { type ProgramSetup, programCode } from "../../../src/tools/programs/program-code.ts";
import { onLoop, saveBuiltins } from "./patched-thread.ts";

/** `node` is what the program has returned, for a test to add `publish` or `stop` to. */
type Code = (host: ProgramHost, node: Record<string, unknown>) => unknown;
type Cluster = Simulation & { run(id: number, code: Code): Promise<unknown> };

const disks = newDiskFolder();
export const program = fileURLToPath(new URL("closures.cjs", import.meta.url));

/** Vitest's messages may arrive while the loop turns for a node. */
const passMessagesOn = perLife(({ events }) =>
  events.on("message", (message) => outsideTurn(() => process.emit("message", message))),
);

/** By default two nodes, 5 ms apart. */
export function clusterWith(fields: object = {}, setup: Partial<ProgramSetup> = {}, seed = 1): Cluster {
  const defaults = { protocol: { program }, cluster: { nodes: 2 }, network: { sites: { latency: "5 ms" } } };
  const scenario = steppedScenario({ ...defaults, duration: "3 h", ...fields });
  provideProgramRuntime((given, onError) => programCode(given, { disks, onError, ...setup }));
  const stepped = new SteppedRun({ scenario, seed, wire: "counted" });
  provideProgramRuntime(undefined);
  const sim = new Simulation(scenario, { step: (requests) => onLoop(stepped.resumableStep(requests)) }, 120e9);
  const run = (id: number, code: Code) =>
    sim.node(id).run((...values) => passMessagesOn(lifeInTurn()) && code(...values));
  return Object.assign(sim, { run });
}

let spare: { sim: Cluster; used: number } | undefined;

/** Runs the code on a fresh node of a shared cluster, which is cheaper than a cluster of its own. */
export function onNode(code: Code): Promise<unknown> {
  if (spare === undefined || spare.used === 16) spare = { sim: clusterWith({ cluster: { nodes: 16 } }), used: 0 };
  return spare.sim.run(++spare.used, code);
}

/** The code must end the run with this message, even though it catches the error. */
export async function expectRefusal(code: Code, message: string | RegExp): Promise<void> {
  await expect(onNode((...values) => outcomeOf(() => code(...values)))).rejects.toThrow(message);
}

/** Its result, or its error's code or name. */
export async function outcomeOf(code: () => unknown): Promise<unknown> {
  try {
    return await code();
  } catch (error) {
    return typeof error.code === "string" ? error.code : error.name;
  }
}

/**
 * Patches the thread for the tests of this file. Returns a kind of `test` whose code runs first on the unpatched
 * Node.js, and must give the same result on a simulated node.
 */
export function useRuntime(): (name: string, code: (host?: ProgramHost) => unknown) => void {
  const real = new Map<() => unknown, unknown>();
  let restore = () => {};
  beforeAll(async () => {
    for (const code of real.keys()) real.set(code, await code());
    // Vitest swaps `process.nextTick` for each message that it sends, and swaps it back in a tick, which would undo the patch.
    await new Promise(setImmediate);
    restore = saveBuiltins();
    // Even if the runtime is broken, no name may reach the machine's resolver.
    for (const owner of [dns, dns.promises]) {
      const { lookup } = owner;
      owner.lookup = new Proxy(lookup, {
        apply: (_, __, values) => (isIP(values[0]) ? lookup(...values) : expect.unreachable()),
      });
    }
    virtualizeBuiltins();
  });
  afterAll(() => {
    restore();
    spare = undefined;
    removeDiskFolder(disks);
  });
  return (name, code) => {
    real.set(code, undefined);
    test(`as in Node.js: ${name}`, async () => expect(await onNode(code)).toEqual(real.get(code)));
  };
}
