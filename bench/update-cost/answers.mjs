// @ts-check
import { meanBy } from "#built/kernel/sum";
import { parseScenario } from "#built/library/scenarios";
import { simulate } from "#built/library/simulate";
import { buildReport } from "#built/report/run/report";
import { runScorecard } from "#built/report/run/summary/run-scorecard";
import { sectionOfRow } from "#built/report/scorecard/rows";

/** @typedef {Record<string, unknown>} Fields */

/** @param {Fields} fields */
function reportOf(fields) {
  const scenario = parseScenario(JSON.stringify(fields));
  const runs = scenario.seeds.map((seed) => simulate(scenario, { seed, allowCode: true }));
  return { scenario, runs, rows: () => runScorecard(buildReport(scenario, runs)).rows };
}

const inWords = (/** @type {number} */ nanoseconds) => `${nanoseconds / 1e6} ms`;

/**
 * The measured cost of an update, and the wire bytes per update that a twin run without the workload saves over the
 * same window. Both are means over three seeds, since a workload also shifts the twin's random background.
 *
 * @param {Fields} fields @returns {{ measured: number, twin: number }}
 */
export function againstTwin(fields) {
  const busy = reportOf({ ...fields, seeds: 3 });
  const { warmup = 0, duration } = busy.scenario;
  const quiet = reportOf({ ...fields, seeds: 3, warmup: inWords(warmup), duration: inWords(duration), workload: [] });
  const meanOf = (/** @type {typeof busy} */ { runs }, /** @type {string} */ name) =>
    meanBy(runs, ({ metrics }) => metrics[name] ?? Number.NaN);
  return {
    measured: meanOf(busy, "bytes.wirePerUpdate"),
    twin: (meanOf(busy, "bytes.wire") - meanOf(quiet, "bytes.wire")) / meanOf(busy, "workload.updates"),
  };
}

/**
 * The traffic rows of the short table, each with its value in a window ten times as long over its own.
 *
 * @param {Fields} fields @returns {{ label: string, ratio: number, isMarked: boolean }[]}
 */
export function againstLongWindow(fields) {
  const short = reportOf(fields);
  const { warmup = 0, duration } = short.scenario;
  const long = reportOf({ ...fields, warmup: inWords(warmup), duration: inWords(warmup + 10 * (duration - warmup)) });
  const longRows = long.rows();
  return short.rows().flatMap(({ metric, label, isDetail, cells: [cell] }) => {
    if (isDetail || metric === null || sectionOfRow(metric) !== "traffic" || !cell?.value) return [];
    const value = longRows.find((row) => row.metric === metric)?.cells[0]?.value ?? Number.NaN;
    return { label, ratio: value / cell.value, isMarked: /[~>]/.test(cell.text) };
  });
}
