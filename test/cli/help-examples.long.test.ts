import { execFileSync } from "node:child_process";
import { appendFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { commands } from "../../src/cli/cli.ts";
import { nameOf } from "../../src/cli/command.ts";
import { readArguments } from "../../src/cli/read-arguments.ts";
import { isRelease } from "../tier.ts";
import { folderWith, gossipsim } from "./support.ts";

/** These need the reader's own servers or files, or never end, so only their arguments are checked. */
const needsMore = /gossipsim (?:tap|node|worker|import)\b|--queue|--node \//;

/** The arguments that a shell would pass, without redirecting anything. */
function wordsOf(line: string, cwd: string): string[] {
  const script = line.replace("npx gossipsim", "printf '%s\\n'").replace(/ [>|].*/, "");
  return execFileSync("sh", ["-c", script], { cwd, encoding: "utf8" }).trimEnd().split("\n");
}

/** Commands with many runs get a small budget. */
function shortened(line: string): string {
  const budgets: Record<string, string> = {
    compare: " --seeds 1 --no-charts",
    tune: " --runs 20 --seeds 2 --confirm 2 --no-charts",
    explore: " --runs 2 --shrink 0 --no-charts",
    sweep: ` --seeds ${isRelease ? 2 : 1} --pages 0 --no-charts`,
  };
  const small = isRelease ? line : line.replace("cluster.nodes=50", "cluster.nodes=10");
  return small.replace(/ --(?:runs|seeds) \d+/, "") + (budgets[line.split(" ")[2]!] ?? "");
}

test.each(commands.map(nameOf))("the examples of %s can be pasted, in order, in an empty folder", async (name) => {
  const folder = folderWith();
  const [, examples] = (await gossipsim(folder, [name, "--help"])).out.split("\nExamples:\n");
  const lines = examples!
    .trim()
    .split(/\n */)
    .filter((line) => !line.startsWith("# "));
  for (const line of lines) {
    expect(line).toMatch(/^npx gossipsim /);
    expect(readArguments(wordsOf(line, folder), commands).kind).toBe("action");
    if (needsMore.test(line)) continue;
    const { code, out, err } = await gossipsim(folder, wordsOf(shortened(line), folder), {
      env: { BROWSER: "true", GOSSIPSIM_CACHE: ".cache" },
    });
    // Finding a violation or a regression is what these are for.
    expect(/explore|check --set/.test(line) ? [0, 1] : [0], `${line}\n${out}${err}`).toContain(code);
    // `check` has no option for its seeds, and would record 60.
    if (name === "check" && line.includes(" init ") && !isRelease)
      appendFileSync(join(folder, "scenarios/gate.yaml"), "seeds: 5\n");
  }
});
