// @ts-check
// Usage: npm run bench -- update-cost [--count 100] [--first 1] [--repairing] [--windows] [--check]
// How far `bytes.wirePerUpdate` is from what a twin run without the workload saves. With --windows, how far each
// traffic row of the short table moves in a window ten times as long. --repairing draws protocols with anti-entropy.
import { parseArgs } from "node:util";
import { wholeNumber } from "./options.mjs";
import { againstLongWindow, againstTwin } from "./update-cost/answers.mjs";
import { boundedProtocols, describe, fieldsOf, question, repairingProtocols } from "./update-cost/questions.mjs";

const { values: options } = parseArgs({
  options: {
    count: { type: "string", default: "100" },
    first: { type: "string", default: "1" },
    repairing: { type: "boolean", default: false },
    windows: { type: "boolean", default: false },
    check: { type: "boolean", default: false },
  },
});
const [count, first] = [wholeNumber("count", options.count), wholeNumber("first", options.first)];

/** @typedef {{ isRight: boolean, isMarked?: boolean, words: string }} Finding */

/** @param {Record<string, unknown>} fields @returns {Finding} */
function byTwin(fields) {
  const { measured, twin } = againstTwin(fields);
  const words = `${measured.toFixed(0)} B, twin ${twin.toFixed(0)} B (${(measured / twin).toFixed(2)} ×)`;
  return { isRight: Math.abs(measured / twin - 1) <= 0.15, words };
}

/** @param {Record<string, unknown>} fields @returns {Finding} */
function byWindow(fields) {
  const rows = againstLongWindow(fields);
  return {
    isRight: rows.every(({ ratio, isMarked }) => isMarked || Math.abs(ratio - 1) <= 0.1),
    isMarked: rows.some(({ isMarked }) => isMarked),
    words: rows.map(({ label, ratio, isMarked }) => `${label} ${isMarked ? "~" : ""}${ratio.toFixed(2)}`).join(", "),
  };
}

let [right, marked] = [0, 0];
for (let number = first; number < first + count; number++) {
  const asked = question(number, options.repairing ? repairingProtocols : boundedProtocols);
  const { isRight, isMarked, words } = (options.windows ? byWindow : byTwin)(fieldsOf(asked));
  if (isRight) right++;
  if (isMarked) marked++;
  console.log(`${number}. ${describe(asked)}: ${words}${isRight ? "" : "  OFF"}`);
}
console.log(
  options.windows
    ? `${right} of ${count} have every unmarked row within 10 %; ${marked} have a marked row`
    : `${right} of ${count} are within 15 % of the twin`,
);
if (options.check && right < (options.windows ? 1 : 0.9) * count) process.exitCode = 1;
