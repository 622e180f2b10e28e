// @ts-check
// Usage: npm run bench -- first-answers [--count 100] [--first 1] [--version 2] [--keep FOLDER] [--check]
// How far the scorecard of a plainly written scenario, over five seeds, is from a careful experiment on other seeds.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { carefulAnswer, offBy, plainAnswer } from "./first-answers/answers.mjs";
import { describe, question } from "./first-answers/questions.mjs";
import { wholeNumber } from "./options.mjs";

const { values: options } = parseArgs({
  options: {
    count: { type: "string", default: "100" },
    first: { type: "string", default: "1" },
    version: { type: "string", default: "2" },
    // A folder for the references, to try other defaults without simulating them again.
    keep: { type: "string" },
    check: { type: "boolean", default: false },
  },
});
const [count, first] = [wholeNumber("count", options.count), wholeNumber("first", options.first)];

/** @param {number} number @returns {Record<string, number>} */
function referenceOf(number) {
  if (options.keep === undefined) return carefulAnswer(question(number));
  const file = join(options.keep, `${number}.json`);
  mkdirSync(options.keep, { recursive: true });
  if (!existsSync(file)) writeFileSync(file, JSON.stringify(carefulAnswer(question(number))));
  return JSON.parse(readFileSync(file, "utf8"));
}

let [near, misleading] = [0, 0];
for (let number = first; number < first + count; number++) {
  const rows = plainAnswer(question(number), referenceOf(number), wholeNumber("version", options.version));
  const off = offBy(rows, 1.25).map(
    ({ label, ratio, isMarked }) => `${label} ${ratio.toFixed(2)} ×${isMarked ? " (marked)" : ""}`,
  );
  if (off.length === 0) near++;
  if (offBy(rows, 2).some(({ isMarked }) => !isMarked)) misleading++;
  console.log(`${number}. ${describe(question(number))}: ${off.join(", ") || "ok"}`);
}
console.log(
  `${near} of ${count} have every row within 1.25 ×; ${misleading} have an unmarked row that is off by over 2 ×`,
);
if (options.check && (near < 0.9 * count || misleading > 0)) process.exitCode = 1;
