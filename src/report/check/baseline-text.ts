import { isCensored, type MetricValues, metricNamesIn } from "../../measure/metrics/metric-values.ts";
import { formatMetric } from "../format.ts";
import { metricNamed } from "../metric-named.ts";
import type { RecordedRun } from "../run/record.ts";
import { padCells } from "../text-table.ts";
import type { Inputs } from "./inputs.ts";

// The sections of a baseline file, as lines of YAML that are laid out for a diff.

export function inputLines({ gossipsim, settings, auto, modules = {}, packages = {} }: Inputs): string[] {
  const entries = (digests: object) =>
    Object.entries(digests).map(([name, digest]) => `${quoted(name)}: ${JSON.stringify(digest)}`);
  const block = (title: string, lines: string[]) =>
    lines.length === 0 ? [] : [`  ${title}:`, ...lines.map((line) => `    ${line}`)];
  return [
    "inputs:",
    `  gossipsim: "${gossipsim}"`,
    `  settings: { ${entries(settings).join(", ")} }`,
    ...(auto === undefined ? [] : [`  auto: { ${entries(auto).join(", ")} }`]),
    ...block("modules", entries(modules)),
    ...block("packages", entries(packages)),
  ];
}

/** Writes an exact baseline, which has few seeds, with a line for each metric, so that a diff shows which changed. */
export function exactLines(runs: readonly RecordedRun[]): string[] {
  return [
    `seeds: [${runs.map(({ seed }) => seed).join(", ")}]`,
    "metrics:",
    ...metricNamesIn(runs).map((name) => `  ${quoted(name)}: [${runs.map((run) => written(run, name)).join(", ")}]`),
    "runs:",
    ...runs.map(
      ({ seed, fingerprint, course }) =>
        `  - { seed: ${seed}, fingerprint: ${JSON.stringify(fingerprint)}, events: ${course.events}, marks: "${course.marks}" }`,
    ),
  ];
}

/** Writes a threshold's baseline, which has many seeds: the means for the reviewer, then a line for each seed. */
export function thresholdLines(runs: readonly RecordedRun[], means: MetricValues): string[] {
  const names = metricNamesIn(runs);
  const head = ["seed", "fingerprint", "events", ...names.map(quoted)];
  const rows = runs.map((run) => [
    `${run.seed}`,
    JSON.stringify(run.fingerprint),
    `${run.course.events}`,
    ...names.map((name) => written(run, name)),
  ]);
  const [columns, ...lines] = padCells("r".repeat(head.length), [head, ...rows]).map(
    (cells) => `[${cells.join(", ")}]`,
  );
  return [
    "means:",
    ...Object.entries(means).map(meanLine),
    "columns:",
    `    ${columns}`,
    "rows:",
    ...lines.map((line) => `  - ${line}`),
  ];
}

function meanLine([name, mean]: [string, number | null]): string {
  const { unit } = metricNamed(name);
  return `  ${quoted(name)}: ${mean}${mean && unit !== "count" ? ` # ${formatMetric(mean, unit)}` : ""}`;
}

/** Quotes names that YAML could read as something else; the keys of infos may contain anything. */
function quoted(name: string): string {
  return /^[a-z][\w.-]*$/i.test(name) ? name : JSON.stringify(name);
}

/** Writes one value. A run lacks only the metrics of keys that it never sent, so a missing value is 0. */
function written(run: RecordedRun, name: string): string {
  const { [name]: value = 0 } = run.metrics;
  if (value === Number.POSITIVE_INFINITY) return ".inf";
  return JSON.stringify(value !== null && isCensored(run, name) ? `>${value}` : value);
}
