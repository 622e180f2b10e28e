import { execFile } from "node:child_process";
import { UserError } from "../../../kernel/user-error.ts";
import { packageFolder } from "../../../report/package-folder.ts";
import type { Io } from "../../../runner/terminal/io.ts";

/**
 * Runs gossipsim under another Node.js, and returns what it prints. Rejects with `UserError` when that is no Node.js,
 * or too old.
 */
export function runUnder(node: string, args: readonly string[], { cwd, interrupted }: Pick<Io, "cwd" | "interrupted">) {
  return new Promise<string>((resolve, reject) => {
    const program = `${packageFolder}dist/bundle/gossipsim.js`;
    const options = { cwd, signal: interrupted, maxBuffer: maxOutput };
    execFile(node, [program, ...args], options, (error, stdout, stderr) => {
      if (error === null) resolve(stdout);
      else if (interrupted.aborted) reject(error);
      else reject(new UserError(`--node ${node}: ${reasonOf(error, stderr)}`));
    });
  });
}

const maxOutput = 64 * 1024 * 1024;

function reasonOf(error: Error & { code?: string | number | null }, stderr: string): string {
  if (error.code === "ENOENT") return "no such program";
  if (error.code === "EACCES") return "not a program that may be run";
  const [line = ""] = stderr.trim().split("\n").slice(-1);
  return line === "" ? "it failed without a message" : line.replace(/^gossipsim: /, "");
}
