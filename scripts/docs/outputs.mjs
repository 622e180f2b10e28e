// @ts-check
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { withBlock } from "./blocks.mjs";

export const repository = fileURLToPath(new URL("../../", import.meta.url));

const readmesWithBlocks = [
  "README.md",
  "bench/README.md",
  "scenarios/papers/README.md",
  "scenarios/releases/README.md",
  "scripts/fidelity/README.md",
];

/** @typedef {{ block: string, text: string } | { image: string, bytes: Buffer }} Output */

/**
 * Puts a block into every page that has its markers, or an image into docs/images. Returns the files that differed; `check` leaves them as they are.
 *
 * @param {Output} output
 * @param {{ check: boolean, root?: string }} options
 * @returns {string[]}
 */
export function publish(output, { check, root = repository }) {
  const files =
    "image" in output ? [{ file: `docs/images/${output.image}`, bytes: output.bytes }] : pagesWith(output, root);
  const changed = files.filter(({ file, bytes }) => {
    const path = join(root, file);
    return !existsSync(path) || !readFileSync(path).equals(bytes);
  });
  if (!check) for (const { file, bytes } of changed) writeFileSync(join(root, file), bytes);
  return changed.map(({ file }) => ("block" in output ? `${file} (${output.block})` : file));
}

/**
 * @param {{ block: string, text: string }} output
 * @param {string} root
 * @returns {{ file: string, bytes: Buffer }[]}
 */
function pagesWith({ block, text }, root) {
  const manual = readdirSync(join(root, "docs")).filter((name) => name.endsWith(".md"));
  const readmes = readmesWithBlocks.filter((file) => existsSync(join(root, file)));
  const pages = [...readmes, ...manual.map((name) => `docs/${name}`)].flatMap((file) => {
    const page = withBlock(readFileSync(join(root, file), "utf8"), block, text);
    return page === null ? [] : [{ file, bytes: Buffer.from(page) }];
  });
  if (pages.length === 0) throw new Error(`no page has the marker <!-- generated: ${block} -->`);
  return pages;
}
