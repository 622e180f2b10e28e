import type { Arguments, Command } from "../../cli/command.ts";
import { readJobs } from "../../cli/option-values.ts";
import { jobsOption } from "../../cli/scenario-arguments.ts";
import { UserError } from "../../kernel/user-error.ts";
import type { Io } from "../../runner/terminal/io.ts";
import type { ExecutorChoice } from "../../studies/sweep/plan/executor.ts";
import { queueVariable, readQueueAddress } from "./queue-address.ts";

/** The options that say where runs are done. */
export const executorOptions = {
  jobs: jobsOption,
  queue: {
    type: "string",
    describe: `Distribute runs to workers through this Redis or Valkey server (redis://host:6379; without a value: $${queueVariable})`,
  },
} as const satisfies Command["options"];

/** Checks them at once. The result needs the environment, from which `--queue` without a value takes the address. */
export function readExecutor(command: string, given: Arguments): (io: Io) => Promise<ExecutorChoice> {
  const queue = given.text("queue");
  if (given.text("jobs") !== undefined && queue !== undefined) {
    throw new UserError(`${command}: --jobs does not go with --queue; each worker has its own --jobs`);
  }
  const jobs = readJobs(given);
  return async ({ env }) => {
    if (queue === undefined) return { kind: "threads", jobs };
    const address = readQueueAddress(queue === "" ? undefined : queue, env);
    if (address === null) {
      throw new UserError(`${command}: expected --queue redis://host:6379, or the same in ${queueVariable}`);
    }
    const { readSigner } = await import("./signature.ts");
    const signer = readSigner(env);
    const { queueRunner } = await import("./queue-runner.ts");
    return {
      kind: "queue",
      shown: address.shown,
      connect: (study, warn) => queueRunner(address, { study, signer, warn }),
    };
  };
}
