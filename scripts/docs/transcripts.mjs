// @ts-check
import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { gossipsim, inTemporaryFolder } from "./command-line.mjs";
import { repository } from "./outputs.mjs";

/** @typedef {import("./outputs.mjs").Output} Output */

/**
 * The samples and charts of the README, the tutorial and the guide.
 *
 * @returns {Promise<Output[]>}
 */
export async function transcripts() {
  const readme = await inTemporaryFolder(async (folder) => [
    ...(await follow(read("README.md"), folder)),
    { image: "regions.png", bytes: readFileSync(join(folder, "reports/regions-compared/overview.png")) },
  ]);
  /** @type {Output[]} */
  const answers = [];
  for (const { text } of questionsOf(read("docs/guide.md")))
    answers.push(...(await inTemporaryFolder((folder) => follow(text, folder))));
  return inTemporaryFolder(async (folder) => [
    ...readme,
    ...answers,
    ...(await follow(read("docs/tutorial.md"), folder)),
    {
      image: "topologies.png",
      bytes: readFileSync(join(folder, "reports/ring-by-cluster.overlay=ring+star+tree+random/overview.png")),
    },
  ]);
}

/**
 * The sections of a page whose heading is a question. A reader may copy any one of them alone.
 *
 * @param {string} page
 * @returns {{ question: string, text: string }[]}
 */
export function questionsOf(page) {
  return page.split(/^## /m).flatMap((text) => {
    const question = /^.*\?(?=\n)/.exec(text)?.[0];
    return question === undefined ? [] : [{ question, text }];
  });
}

/**
 * Does what a reader of the Markdown would, in `folder`: saves each block that begins with `# FILE.yaml` or `// FILE.mjs`, and runs each line that begins with
 * `npx gossipsim`, which must exit with 0 unless it ends with `# exit code N`. A generated block right after a command gets its whole output.
 * Files under `scenarios/` that a command names are copied from the checkout.
 *
 * @param {string} markdown
 * @param {string} folder
 * @returns {Promise<Output[]>}
 */
export async function follow(markdown, folder) {
  const blocks = /^```(yaml|js|sh)\n([\s\S]*?)^```\n(?:\n<!-- generated: ([\w-]+) -->)?/gm;
  /** @type {Output[]} */
  const outputs = [];
  for (const [, language, text = "", block] of markdown.matchAll(blocks)) {
    if (language !== "sh") save(text, folder);
    const out = language === "sh" ? await run(text, folder) : "";
    if (block !== undefined && out !== "") outputs.push(transcript(block, out));
  }
  return outputs;
}

/** @type {(page: string) => string} */
function read(page) {
  return readFileSync(join(repository, page), "utf8");
}

/** @type {(block: string, out: string) => Output} */
function transcript(block, out) {
  return { block, text: `\`\`\`text\n${out.trimEnd()}\n\`\`\`` };
}

/** @type {(text: string, folder: string) => void} */
function save(text, folder) {
  const file = /^(?:#|\/\/) (\S+\.(?:yaml|mjs))\n/.exec(text)?.[1];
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
