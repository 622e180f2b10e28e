// @ts-check
import { gossipsim } from "./command-line.mjs";

/**
 * The output of commands that the manual shows.
 *
 * @returns {Promise<import("./outputs.mjs").Output[]>}
 */
export async function samples() {
  const explained = await gossipsim(["explain", "scenarios/partition.yaml", "--key", "node:7", "--node", "20"]);
  return [{ block: "explain-sample", text: fenced(explained.out) }];
}

/** @type {(output: string) => string} */
const fenced = (output) => `\`\`\`text\n${output.trimEnd()}\n\`\`\``;
