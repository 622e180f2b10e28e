import type { Command } from "../../cli/command.ts";
import { readJobs } from "../../cli/option-values.ts";
import { orNull } from "../../kernel/or-null.ts";
import { parseDuration } from "../../kernel/units.ts";
import { UserError } from "../../kernel/user-error.ts";
import { withSimulator } from "../../runner/threads/with-simulator.ts";
import { queueVariable, readQueueAddress } from "./queue-address.ts";

/** `worker`: executes the runs of sweeps that were started on other machines. */
export const worker: Command = {
  usage: "worker",
  summary: "Process runs from a queue until interrupted",
  positional: null,
  options: {
    queue: {
      type: "string",
      describe: `Redis or Valkey server (redis://host:6379, rediss:// with TLS; default: $${queueVariable})`,
    },
    jobs: { type: "string", alias: "j", describe: "Parallel runs (default: the number of cores)" },
    idle: { type: "string", describe: "Exit after being idle for this long, such as 30s (default: never)" },
    "max-run-time": { type: "string", describe: "Fail runs that take longer (default: 24h)" },
  },
  examples: [
    [
      "worker --queue redis://queue.example:6379",
      "process runs on all cores; Ctrl-C returns unfinished ones to the queue",
    ],
    [
      "worker --jobs 4 --idle 1min",
      `the server in ${queueVariable}; in a batch job, which ends after a minute without work`,
    ],
  ],
  prepare: (given) => {
    const askedJobs = readJobs(given);
    const idleText = given.text("idle");
    const idle = idleText === undefined ? null : parseWait("--idle", idleText);
    const maxRunTime = parseWait("--max-run-time", given.text("max-run-time") ?? "24h");
    return async (io) => {
      const address = readQueueAddress(given.text("queue"), io.env);
      if (address === null) {
        throw new UserError(`worker: expected --queue redis://host:6379, or the same in ${queueVariable}`);
      }
      const { keyVariable, readSigner } = await import("./signature.ts");
      const signer = readSigner(io.env);
      if (io.code === "allowed" && !io.env[keyVariable]) {
        throw new UserError(
          `worker: --allow-code needs ${keyVariable}, or whoever can write to the queue could run code on this machine; ` +
            "give the sweep and its workers the same secret, such as: openssl rand -hex 32",
        );
      }
      const jobs = askedJobs ?? io.cores;
      await withSimulator(io, { min: jobs, max: jobs }, async (simulator) => {
        const { processQueue } = await import("./process-queue.ts");
        await processQueue({ address, signer, jobs, idle, maxRunTime }, simulator, io);
      });
      io.interrupted.throwIfAborted();
      return 0;
    };
  },
};

/** Timers cannot wait longer. */
const longest = 24 * 24 * 3600 * 1000;

/** Returns milliseconds. */
function parseWait(option: string, text: string): number {
  const milliseconds = orNull(() => parseDuration(text) / 1e6) ?? 0;
  if (milliseconds >= 1000 && milliseconds <= longest) return milliseconds;
  throw new UserError(`${option}: expected a duration from 1s to 24d, found ${JSON.stringify(text)}`);
}
