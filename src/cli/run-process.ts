import { errorConsole } from "../runner/terminal/error-console.ts";
import { commands, main } from "./cli.ts";
import { nameOf } from "./command.ts";
import { processIo } from "./process-io.ts";

/** Runs the process's command line and sets its exit code. Resolves to the kind of work done, for the code cache. */
export async function runProcess(cwd: string): Promise<string> {
  // For the packages that a user's module imports.
  globalThis.console = errorConsole;
  const argv = process.argv.slice(2);
  process.exitCode = await main(argv, processIo(cwd));
  const command = commands.map(nameOf).find((name) => name === argv[0]) ?? "help";
  return `${command} ${process.exitCode}`;
}
