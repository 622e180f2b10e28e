// @ts-check
import { parseScenario } from "#built/library/scenarios";
import { simulate } from "#built/library/simulate";
import { buildReport } from "#built/report/run/report";
import { runScorecard } from "#built/report/run/summary/run-scorecard";
import { careful, carefulScenario, plainScenario } from "./questions.mjs";

/** @typedef {import("./questions.mjs").Question} Question */
/** @typedef {{ label: string, ratio: number, isMarked: boolean }} Row */

const times = ["dissemination.t99.p50", "dissemination.t99.p99"];
const rates = [
  "bytes.wireRate",
  "bytes.wirePerSecondPerNode.max",
  "bytes.wirePerSecondPerNode.mean",
  "bytes.crossSiteWireRate",
];
const carefulSeeds = Array.from({ length: 10 }, (_, index) => 101 + index);

const mean = (/** @type {readonly number[]} */ values) => values.reduce((a, b) => a + b, 0) / values.length;

/** The reference: means by metric. @param {Question} asked @returns {Record<string, number>} */
export function carefulAnswer(asked) {
  // A run of a large cluster takes up to forty times as long.
  const runs = carefulSeeds
    .slice(0, asked.nodes > 100 ? 3 : undefined)
    .map((seed) => simulate(parseScenario(JSON.stringify(carefulScenario(asked, seed))), { allowCode: true }));
  // The rates of a single update depend on the length of the window, so only its steady rate can be right or wrong.
  const isOnce = asked.item !== null && asked.item.every === undefined;
  const names = ["dissemination.delivered", ...times, ...(isOnce ? [] : rates)];
  const secondHalf = runs.flatMap(({ measurements }) =>
    measurements.bytes.perSecond.wire.slice((careful.from + careful.to) / 2, careful.to),
  );
  return {
    ...Object.fromEntries(names.map((name) => [name, mean(runs.map(({ metrics }) => metrics[name] ?? Number.NaN))])),
    "steady.wirePerSecond": mean(secondHalf),
  };
}

/**
 * The cells of the plain scenario's scorecard, over the reference.
 *
 * @param {Question} asked @param {Record<string, number>} reference @returns {Row[]}
 */
export function plainAnswer(asked, reference, version = 2) {
  const scenario = parseScenario(JSON.stringify(plainScenario(asked, version)));
  const runs = scenario.seeds.map((seed) => simulate(scenario, { seed, allowCode: true }));
  const { rows } = runScorecard(buildReport(scenario, runs));
  return Object.entries(reference)
    .filter(([, value]) => value !== 0)
    .map(([name, value]) => {
      const row = rows.find(({ metric }) => metric === name);
      const cell = row?.cells[0];
      return { label: row?.label ?? name, ratio: (cell?.value ?? 0) / value, isMarked: /[~>±]/.test(cell?.text ?? "") };
    });
}

/** @param {readonly Row[]} rows @param {number} factor @returns {Row[]} */
export function offBy(rows, factor) {
  return rows.filter(({ ratio }) => !(ratio <= factor && ratio >= 1 / factor));
}
