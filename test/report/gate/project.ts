import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { folderWith, gossipsim } from "../../cli/support.ts";

/** A folder with these files, of which the first is the scenario. */
export function projectWith(files: Record<string, string>) {
  const folder = folderWith(files);
  const [scenario] = Object.keys(files);
  const optionsOf = (word: string) => (word.includes("=") ? ["--set", word] : word);
  return {
    folder,
    file: join(folder, scenario),
    baseline: join(folder, "reports/baselines", scenario),
    /** Words with `=` are settings. */
    check: (...words: string[]) =>
      gossipsim(folder, ["check", scenario, "--allow-code", "--no-html", ...words.flatMap(optionsOf)]),
    /** Undoes any earlier edit of that file. */
    edit(from: string | RegExp, to: string, name = scenario): void {
      expect(files[name]).toMatch(from);
      writeFileSync(join(folder, name), files[name].replace(from, to));
    },
  };
}

export const outcome = (code: number, text: RegExp) => ({ code, out: expect.stringMatching(text) });
