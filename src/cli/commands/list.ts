import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { UserError } from "../../kernel/user-error.ts";
import { builtInNames, builtInPath } from "../../runner/files/named-scenario.ts";
import { exitCode } from "../../runner/terminal/exit-code.ts";
import type { Command } from "../command.ts";

/** `list`: the built-in scenarios, with paths that work in the current folder. */
export const list: Command = {
  usage: "list",
  summary: "List the built-in scenarios",
  positional: null,
  options: { json: { type: "boolean", describe: "Print a JSON array with file, name and description of each" } },
  examples: [["list", "paths with one-line summaries, those of version 2 first"]],
  prepare: (given) => async (io) => {
    const { loadScenarios } = await import("../../runner/files/load-scenarios.ts");
    const all = builtInNames().map((name) => builtInPath(`${name}.yaml`, io.cwd));
    // Version 2 comes first, since its defaults make a sound experiment. A resolved scenario no longer has a version.
    const current = all.filter((file) => /^version: 2\b/m.test(readFileSync(resolve(io.cwd, file), "utf8")));
    const files = [...new Set([...current, ...all])];
    const { loaded, problems } = loadScenarios(files, [], io);
    if (problems.length > 0) throw new UserError(...problems);
    if (given.flag("json")) {
      const list = loaded.map(({ file, scenario: { name, description } }) => ({ file, name, description }));
      io.out(`${JSON.stringify(list, null, 2)}\n`);
      return exitCode.ok;
    }
    const width = loaded.reduce((most, { file }) => Math.max(most, file.length), 0);
    for (const { file, scenario } of loaded) {
      io.out(`${file.padEnd(width)}  ${firstSentence(scenario.description)}`.trimEnd());
      io.out("\n");
    }
    return exitCode.ok;
  },
};

function firstSentence(text: string): string {
  const line = text.trim().replace(/\s+/g, " ");
  return /^.*?[.?!](?=\s|$)/.exec(line)?.[0] ?? line;
}
