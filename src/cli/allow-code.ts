import type { Command } from "./command.ts";

/** Gives a command that runs scenarios the option `--allow-code`, without which it refuses those that have a module. */
export function withAllowCode(command: Command): Command {
  return {
    ...command,
    options: {
      ...command.options,
      "allow-code": { type: "boolean", describe: "Run the module that a scenario names, with all your rights" },
    },
    prepare(given) {
      const action = command.prepare(given);
      return (io) => action({ ...io, code: given.flag("allow-code") ? "allowed" : "refused" });
    },
  };
}
