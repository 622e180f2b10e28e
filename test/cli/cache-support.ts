import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { Interrupt } from "../../src/runner/terminal/exit-code.ts";
import { gossipsim, inline, simulatorWith } from "./support.ts";

export const small = `name: a
duration: 4 s
cluster: { nodes: 4 }
network: { sites: { latency: 5 ms } }
workload: [{ key: "load:{node}", from: all, every: 500 ms, phase: random, size: 64 B }]
`;

/** Runs a command with the cache in `cache/`, and lists the seeds that it simulates. Ctrl-C comes during run `interruptAt`. */
export async function cached(folder: string, args: readonly string[], interruptAt = 0) {
  const controller = new AbortController();
  const seen = { simulated: [] as number[], replays: 0 };
  const createSimulator = simulatorWith({
    simulate(job, onProgress) {
      if (seen.simulated.push(job.seed) === interruptAt) controller.abort(new Interrupt("interrupted", 130));
      return inline.simulate(job, onProgress);
    },
    summarize(job, onProgress) {
      seen.simulated.push(job.seed);
      return inline.summarize(job, onProgress);
    },
    replay(job) {
      seen.replays++;
      return inline.replay(job);
    },
  });
  const io = { env: { GOSSIPSIM_CACHE: "cache" }, createSimulator, interrupted: controller.signal };
  return Object.assign(await gossipsim(folder, args, io), seen);
}

/** Digests by file name. */
export function filesIn(...path: string[]): Record<string, string> {
  const digest = (name: string) =>
    createHash("sha256")
      .update(readFileSync(join(...path, name)))
      .digest("hex");
  return Object.fromEntries(readdirSync(join(...path)).map((name) => [name, digest(name)]));
}
