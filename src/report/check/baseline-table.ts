import { isCensored } from "../../measure/metrics/metric-values.ts";
import { newerFormat } from "../migrations/formats.ts";
import type { Recorded, RecordedRun } from "../run/record.ts";
import { columns } from "../text-layout.ts";
import { BaselineError, storedMetrics } from "./baseline.ts";

/** Short baselines of many scenarios in one file: a row for each run, a column for each metric that is compared. */
export interface BaselineTable {
  /** The names of the metrics, from the head of the table. */
  readonly metrics: readonly string[];
  /** The record of each scenario. It has no runs if the table only names the scenario, which is yet to be recorded. */
  readonly records: ReadonlyMap<string, Recorded>;
}

/** The table's format. Version 1 had no line that names the format, and no censored values. */
const format = "gossipsim-baseline-table/2";

const fixed = ["scenario", "seed", "settings", "fingerprint", "events"];

/** Reads a table of baselines, or throws a `BaselineError` that says what is wrong and where. */
export function parseBaselineTable(text: string): BaselineTable {
  const newer = newerFormat(/^# format: (\S+)/m.exec(text)?.[1], format);
  if (newer !== null) throw new BaselineError(newer, false);
  const lines = text.split("\n").map((line, index) => ({ number: index + 1, cells: line.trim().split(/\s+/) }));
  const [head, ...rows] = lines.filter(({ cells: [first = ""] }) => first !== "" && !first.startsWith("#"));
  if (head?.cells.slice(0, fixed.length).join() !== fixed.join())
    throw new BaselineError(`its first columns must be ${fixed.join(", ")}`, false);
  const metrics = head.cells.slice(fixed.length);
  const records = new Map<string, Recorded>();
  for (const { number, cells } of rows) {
    const [scenario = "", seed, settings = "", fingerprint = "", events, ...values] = cells;
    const numbers = [seed, events, ...values].map((cell) => (cell === "-" ? null : Number(cell?.replace(/^>/, ""))));
    const isWhole = cells.length === head.cells.length && !numbers.some(Number.isNaN);
    if (!isWhole && cells.length > 1)
      throw new BaselineError(`line ${number} does not fit the head of the table`, false);
    const stored = (index: number) => (values[index]?.startsWith(">") ? values[index] : (numbers[index + 2] ?? null));
    const run: RecordedRun = {
      seed: Number(seed),
      fingerprint,
      course: { events: Number(events), marks: "" },
      ...storedMetrics(metrics.map((name, index) => [name, stored(index)])),
    };
    const runs = [...(records.get(scenario)?.runs ?? []), ...(isWhole ? [run] : [])];
    records.set(scenario, { scenario, settings, runs });
  }
  return { metrics, records };
}

export function serializeBaselineTable({ metrics, records }: BaselineTable): string {
  const rows = [...records.values()].flatMap(({ scenario, settings, runs }) =>
    runs.length === 0
      ? [[scenario, ...[...fixed.slice(1), ...metrics].map(() => "")]]
      : runs.map((run) => [
          ...[scenario, `${run.seed}`, settings, `${run.fingerprint}`, `${run.course.events}`],
          ...metrics.map((name) => `${isCensored(run, name) ? ">" : ""}${run.metrics[name] ?? "-"}`),
        ]),
  );
  return [
    "# Short baselines: one row per run, with the metrics named in the header. Times in nanoseconds, sizes in bytes.",
    "# Scenarios listed here have no baseline file of their own. Recorded by: npx gossipsim check --update",
    `# format: ${format}`,
    ...columns([[...fixed, ...metrics], ...rows]).map((line) => line.slice(2)),
    "",
  ].join("\n");
}

/** The part of a record that is in a row of the table. */
export function shortRecord({ runs, ...record }: Recorded, { metrics }: BaselineTable): Recorded {
  const short = ({ course, metrics: values, ...run }: RecordedRun): RecordedRun => ({
    ...run,
    course: { events: course.events, marks: "" },
    metrics: Object.fromEntries(metrics.map((name) => [name, values[name] ?? null])),
  });
  return { ...record, runs: runs.map(short) };
}
