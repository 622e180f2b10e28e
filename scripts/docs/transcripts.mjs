// @ts-check
import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { gossipsim, inTemporaryFolder } from "./command-line.mjs";
import { repository } from "./outputs.mjs";

/** @typedef {import("./outputs.mjs").Output} Output */

/**
 * The README's and the tutorial's samples and charts.
 *
 * @returns {Promise<Output[]>}
 */
export async function transcripts() {
  const readme = await inTemporaryFolder(async (folder) => [
    ...(await follow("README.md", folder)),
    { image: "regions.png", bytes: readFileSync(join(folder, "reports/regions-compared/overview.png")) },
  ]);
  return inTemporaryFolder(async (folder) => [
    ...readme,
    ...(await follow("docs/tutorial.md", folder)),
    {
      image: "topologies.png",
      bytes: readFileSync(join(folder, "reports/ring-by-cluster.overlay=ring+star+tree+random/overview.png")),
    },
  ]);
}

/**
 * Does what a reader of the page would, in `folder`: saves each YAML block that begins with `# FILE`, and runs each line that begins with
 * `npx gossipsim`, which must exit with 0 unless it ends with `# exit code N`. A generated block right after a command gets its whole output.
 * Files under `scenarios/` that a command names are copied from the checkout.
 *
 * @param {string} page
 * @param {string} folder
 * @returns {Promise<Output[]>}
 */
export async function follow(page, folder) {
  const blocks = /^```(yaml|sh)\n([\s\S]*?)^```\n(?:\n<!-- generated: ([\w-]+) -->)?/gm;
  /** @type {Output[]} */
  const outputs = [];
  for (const [, language, text = "", block] of readFileSync(join(repository, page), "utf8").matchAll(blocks)) {
    if (language === "yaml") save(text, folder);
    const out = language === "sh" ? await run(text, folder) : "";
    if (block !== undefined && out !== "") outputs.push(transcript(block, out));
  }
  return outputs;
}

/** @type {(block: string, out: string) => Output} */
function transcript(block, out) {
  return { block, text: `\`\`\`text\n${out.trimEnd()}\n\`\`\`` };
}

/** @type {(text: string, folder: string) => void} */
function save(text, folder) {
  const file = /^# (\S+\.yaml)\n/.exec(text)?.[1];
  if (file === undefined) return;
  mkdirSync(dirname(join(folder, file)), { recursive: true });
  writeFileSync(join(folder, file), text);
}

/** @type {(commands: string, cwd: string) => Promise<string>} */
async function run(commands, cwd) {
  let out = "";
  for (const [, line = "", code = "0"] of commands.matchAll(
    /^(?:npm ci && )?npx gossipsim (.*?)(?: +# exit code (\d))?$/gm,
  )) {
    const args = [...line.matchAll(/'([^']*)'|\S+/g)].map(([word, quoted]) => quoted ?? word);
    for (const file of args.filter((word) => word.startsWith("scenarios/"))) {
      cpSync(join(repository, file), join(cwd, file));
    }
    out += (await gossipsim(args, { cwd, codes: [Number(code)] })).out;
  }
  return out;
}
