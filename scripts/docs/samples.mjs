// @ts-check
import { gossipsim, inTemporaryFolder } from "./command-line.mjs";

/**
 * The output of commands that the manual shows.
 *
 * @returns {Promise<import("./outputs.mjs").Output[]>}
 */
export async function samples() {
  const explained = await gossipsim(["explain", "scenarios/partition.yaml", "--key", "node:7", "--node", "20"]);
  const checked = await inTemporaryFolder(async (cwd) => {
    await gossipsim(["init", "scenarios/cold-start.yaml"], { cwd });
    await gossipsim(["check", "--update"], { cwd });
    return gossipsim(["check", "--set", "protocol.identity=first-request"], { cwd, codes: [1] });
  });
  const kept = /^\S|^ +scenario |^ {2}(?:better|worse|changed since|bytes\.total|payload bytes|first difference)/;
  return [
    { block: "explain-sample", text: fenced(explained.out) },
    { block: "check-sample", text: fenced(cut(checked.out, kept)) },
  ];
}

/**
 * The lines that match, with `…` in place of the others.
 *
 * @param {string} output
 * @param {RegExp} kept
 * @returns {string}
 */
function cut(output, kept) {
  const lines = output.split("\n").filter((line) => line !== "");
  const marked = lines.map((line) => (kept.test(line) ? line : "…"));
  return marked.filter((line, index) => line !== "…" || marked[index - 1] !== "…").join("\n");
}

/** @type {(output: string) => string} */
const fenced = (output) => `\`\`\`text\n${output.trimEnd()}\n\`\`\``;
