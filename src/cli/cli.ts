import { inertOutput } from "../report/safe-text.ts";
import { readPiped } from "../runner/files/piped.ts";
import { shellCommand } from "../runner/terminal/command-lines.ts";
import { exitCode, Interrupt } from "../runner/terminal/exit-code.ts";
import type { Io } from "../runner/terminal/io.ts";
import { reportFailure } from "../runner/terminal/report-failure.ts";
import { explain } from "../tools/explain/command.ts";
import { explore } from "../tools/explore/command.ts";
import { importCommand } from "../tools/import/command.ts";
import { tap } from "../tools/import/tap/command.ts";
import { play } from "../tools/play/command.ts";
import { worker } from "../tools/queue/command.ts";
import { tune, tuningCheck } from "../tools/tune/command.ts";
import { verify } from "../tools/verify/command.ts";
import type { Command } from "./command.ts";
import { check } from "./commands/check/command.ts";
import { compare } from "./commands/compare/command.ts";
import { completionOf } from "./commands/completion.ts";
import { init } from "./commands/init.ts";
import { list } from "./commands/list.ts";
import { node } from "./commands/node/command.ts";
import { run } from "./commands/run/command.ts";
import { schema } from "./commands/schema.ts";
import { sweep } from "./commands/sweep/command.ts";
import { validateWith } from "./commands/validate.ts";
import { view } from "./commands/view.ts";
import { readArguments } from "./read-arguments.ts";

const others: readonly Command[] = [
  ...[
    withCache(run),
    withCache(sweep),
    withCache(tune),
    withCache(check),
    withCache(compare),
    explain,
    withCache(explore),
    verify,
  ].map(withAllowCode),
  play,
  view,
  validateWith(tuningCheck),
  list,
  init,
  importCommand,
  schema,
  withAllowCode(worker),
  node,
  tap,
];
export const commands = [...others, completionOf(others)];

/** The whole program: `argv` without the interpreter and the script. Resolves to the exit code, and never rejects. */
export async function main(argv: readonly string[], io: Io): Promise<number> {
  try {
    const read = readArguments(argv, commands);
    if (read.kind === "action") {
      const piped = await readPiped(read.files, io.interrupted);
      const guarded = { ...io, out: (text: string) => io.out(inertOutput(text)), annotate: io.out };
      return await read.action(piped.size === 0 ? guarded : { ...guarded, piped });
    }
    if (read.asked) io.out(read.text);
    else io.err(read.text);
    return read.asked ? exitCode.ok : exitCode.userError;
  } catch (error) {
    return failed(error, argv, io);
  }
}

function failed(error: unknown, argv: readonly string[], io: Io): number {
  if (io.interrupted.aborted) {
    const { reason } = io.interrupted;
    const code = reason instanceof Interrupt ? reason.exitCode : exitCode.interrupted;
    if (code !== exitCode.closedPipe) io.err("gossipsim: interrupted\n");
    return code;
  }
  return reportFailure(error, { what: null, command: shellCommand(["npx", "gossipsim", ...argv]) }, io);
}

/** Gives a command that runs scenarios the option `--allow-code`, without which it refuses those that have a module. */
function withAllowCode(command: Command): Command {
  const describe = "Run the module that a scenario names, with your full permissions";
  return withFlag(command, "allow-code", describe, (io, isSet) => ({ ...io, code: isSet ? "allowed" : "refused" }));
}

/** Gives a command that reuses finished runs the option `--no-cache`. */
function withCache(command: Command): Command {
  const describe = "Simulate every run afresh, instead of reusing finished ones";
  return withFlag(command, "no-cache", describe, (io, isSet) => (isSet ? { ...io, noCache: true } : io));
}

/** Adds a flag that reaches the command through its `Io`. */
function withFlag(command: Command, name: string, describe: string, apply: (io: Io, isSet: boolean) => Io): Command {
  return {
    ...command,
    options: { ...command.options, [name]: { type: "boolean", describe } },
    prepare(given) {
      const action = command.prepare(given);
      return (io) => action(apply(io, given.flag(name)));
    },
  };
}
