// @ts-check
import { meanBy } from "#built/kernel/sum";
import { parseScenario } from "#built/library/scenarios";
import { simulate } from "#built/library/simulate";
import { buildReport } from "#built/report/run/report";
import { runScorecard } from "#built/report/run/run-scorecard";
import { sectionOfRow } from "#built/report/scorecard/rows";

/** @typedef {Record<string, unknown>} Fields */

/** @param {Fields} fields */
function runOf(fields, seed = 1) {
  const scenario = parseScenario(JSON.stringify(fields));
  return { scenario, run: simulate(scenario, { seed, allowCode: true }) };
}

const inWords = (/** @type {number} */ nanoseconds) => `${nanoseconds / 1e6} ms`;

/**
 * The measured cost of an update, and the wire bytes per update that a twin run without the workload saves over the
 * same window. Both are means over three seeds, since a workload also shifts the twin's random background.
 *
 * @param {Fields} fields @returns {{ measured: number, twin: number }}
 */
export function againstTwin(fields) {
  const pairs = [1, 2, 3].map((seed) => {
    const { scenario, run } = runOf(fields, seed);
    const times = { warmup: inWords(scenario.warmup ?? 0), duration: inWords(scenario.duration) };
    return { busy: run.metrics, quiet: runOf({ ...fields, ...times, workload: [] }, seed).run.metrics };
  });
  return {
    measured: meanBy(pairs, ({ busy }) => busy["bytes.wirePerUpdate"] ?? Number.NaN),
    twin: meanBy(
      pairs,
      ({ busy, quiet }) =>
        (Number(busy["bytes.wire"]) - Number(quiet["bytes.wire"])) / Number(busy["workload.updates"]),
    ),
  };
}

/**
 * The traffic rows of the short table, each with its value in a window ten times as long over its own.
 *
 * @param {Fields} fields @returns {{ label: string, ratio: number, isMarked: boolean }[]}
 */
export function againstLongWindow(fields) {
  const short = runOf(fields);
  const { warmup = 0, duration } = short.scenario;
  const long = runOf({ ...fields, warmup: inWords(warmup), duration: inWords(warmup + 10 * (duration - warmup)) });
  const rowsOf = (/** @type {typeof short} */ { scenario, run }) => runScorecard(buildReport(scenario, [run])).rows;
  const longRows = rowsOf(long);
  return rowsOf(short).flatMap(({ metric, label, isDetail, cells: [cell] }) => {
    if (isDetail || metric === null || sectionOfRow(metric) !== "traffic" || !cell?.value) return [];
    const value = longRows.find((row) => row.metric === metric)?.cells[0]?.value ?? Number.NaN;
    return { label, ratio: value / cell.value, isMarked: /[~>]/.test(cell.text) };
  });
}
