// Writes docs/predictions.md, docs/ladder.md and docs/what-if.md with their pictures; needs a built dist/. Runs what scripts/releases/results.json does not
// hold yet, which takes about an hour in all, and goes on where it was interrupted.
//
//   npm run releases
//   npm run releases -- --fresh     runs everything again, as after a change of what nodes do

import { mkdirSync, renameSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { renderPng } from "../dist/charts/render.js";
import { parseScenario } from "../dist/scenario/parse.js";
import { measureAll, readResults } from "./releases/measure.mjs";
import { experiments, pagesOf, picturesOf } from "./releases/pages.mjs";

const docs = fileURLToPath(new URL("../docs/", import.meta.url));

const results = process.argv.includes("--fresh") ? {} : readResults();
await measureAll({ parseScenario }, experiments, results, (text) => process.stderr.write(`${text}\n`));

const pages = pagesOf(results);
for (const [folder, pictures] of Object.entries(picturesOf(results))) {
  for (const picture of pictures) write(join(folder, `${picture.file}.png`), await renderPng(picture));
}
for (const [name, text] of Object.entries(pages)) write(name, text);

/** Whole or not at all. */
function write(name, content) {
  const target = join(docs, name);
  mkdirSync(dirname(target), { recursive: true });
  writeFileSync(`${target}.part`, content);
  renameSync(`${target}.part`, target);
}
