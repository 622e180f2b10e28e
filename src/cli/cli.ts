import { readPiped } from "../files/piped.ts";
import { inertOutput } from "../report/safe-text.ts";
import { exitCode } from "../runner/exit-code.ts";
import type { Io } from "../runner/io.ts";
import { reportFailure } from "../runner/report-failure.ts";
import { shellCommand } from "../runner/shell-command.ts";
import { withAllowCode } from "./allow-code.ts";
import { check } from "./check.ts";
import type { Command } from "./command.ts";
import { compare } from "./compare.ts";
import { completionOf } from "./completion.ts";
import { explain } from "./explain.ts";
import { explore } from "./explore.ts";
import { importCommand } from "./import.ts";
import { init } from "./init.ts";
import { Interrupt } from "./interrupt.ts";
import { list } from "./list.ts";
import { node } from "./node.ts";
import { readArguments } from "./read-arguments.ts";
import { run } from "./run.ts";
import { schema } from "./schema.ts";
import { sweep } from "./sweep.ts";
import { tap } from "./tap.ts";
import { tune } from "./tune.ts";
import { validate } from "./validate.ts";
import { verify } from "./verify.ts";
import { view } from "./view.ts";
import { worker } from "./worker.ts";

const others: readonly Command[] = [
  ...[run, sweep, tune, check, compare, explain, explore, verify].map(withAllowCode),
  view,
  validate,
  list,
  init,
  importCommand,
  schema,
  withAllowCode(worker),
  node,
  tap,
];
const commands = [...others, completionOf(others)];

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
    if (code !== exitCode.ok) io.err("gossipsim: interrupted\n");
    return code;
  }
  return reportFailure(error, { what: null, command: shellCommand(["npx", "gossipsim", ...argv]) }, io);
}
