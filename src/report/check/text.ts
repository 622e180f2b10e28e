import { changeLines } from "../compare/comparison-text.ts";
import { countOf } from "../format.ts";
import { visibleText } from "../safe-text.ts";
import { alignedTable } from "../text-table.ts";
import { type CheckedScenario, hasDetails, type Recording, type State, subjectLines } from "./checked.ts";
import { type ComparisonDetails, type Details, detailsOf } from "./details.ts";
import { headline } from "./headline.ts";
import { formatBandwidth, formatStates, type OverviewRow, overviewColumns, overviewOf } from "./overview.ts";
import { gateAlignment, gateColumns } from "./threshold/text.ts";

/**
 * The results of `check` for people: a row for each scenario, details of the worst or, if `isVerbose`, of all, and the
 * totals. Ends with a newline.
 */
export function checkedText(all: readonly CheckedScenario[], recording: Recording, isVerbose = false): string {
  const rows = overviewOf(all, recording);
  const detailed = rows.map(({ checked }) => checked).filter(hasDetails);
  const [shown, others] = isVerbose ? [detailed, []] : [detailed.slice(0, 1), detailed.slice(1)];
  const bandwidth = formatBandwidth(all);
  const hint = others.length === 0 ? "" : ` (--verbose: details of ${others.length} more)`;
  const blocks = [
    [...subjectLines(all), ...table(rows)],
    ...shown.map((checked) => section(checked, detailLines(checked, recording, isVerbose))),
    ...others.map((checked) => section(checked, briefLines(checked, recording))).filter((lines) => lines.length > 1),
    [
      `${countOf(all.length, "scenario")}: ${formatStates(rows)}${hint}`,
      ...(rows.some(({ state, fails }) => state === "undecided" && !fails)
        ? ["--strict makes undecided scenarios fail"]
        : []),
      ...(bandwidth === null ? [] : [`bandwidth: ${bandwidth}`]),
    ],
  ];
  return `${blocks.map((lines) => lines.map(oneLine).join("\n")).join("\n\n")}\n`;
}

function oneLine(line: string): string {
  return visibleText(line.replaceAll("\n", " "));
}

function table(rows: readonly OverviewRow[]): string[] {
  return alignedTable(`ll${"rl".repeat(overviewColumns.length)}l`, [
    ["", "scenario", ...overviewColumns.flatMap(({ title }) => [title, ""]), ""],
    ...rows.map(({ state, checked, cells, note }) => [
      loudStates.includes(state) ? state.toUpperCase() : state,
      checked.name,
      ...cells.flatMap(({ after, change }) => [after?.words ?? "–", change]),
      note,
    ]),
  ]);
}

/** The states that need attention. */
const loudStates: readonly State[] = ["failed", "violated", "changed", "undecided"];

function section({ name, file }: CheckedScenario, lines: readonly string[]): string[] {
  return [`${name} (${file})`, ...lines.map((line) => `  ${line}`)];
}

/** Why a scenario fails, and what to do about it, is never left for a second run. */
function briefLines(checked: CheckedScenario, recording: Recording): string[] {
  const details = detailsOf(checked, recording);
  const result = checked.comparison?.gate?.result;
  const advice = result === undefined && checked.sensitivity === undefined ? [] : details.advice;
  return [...(result === undefined || result === "ok" ? [] : [headline(checked)]), ...problemLines(details), ...advice];
}

function problemLines({ problems }: Details): string[] {
  const lines = problems.map(({ state, subject, text }) => `${state.toUpperCase()}: ${subject}: ${text}`);
  if (problems[0]?.state !== "failed" || lines.length <= maxFailedRuns) return lines;
  return [...lines.slice(0, maxFailedRuns), `and ${countOf(lines.length - maxFailedRuns, "more seed")}`];
}

/** Broken code fails in each of up to 200 seeds, and standard error has listed them all. */
const maxFailedRuns = 3;

function detailLines(checked: CheckedScenario, recording: Recording, isVerbose: boolean): string[] {
  const details = detailsOf(checked, recording);
  const compared = comparedLines(details, isVerbose ? undefined : maxMetrics);
  return [
    ...(compared.length === 0 ? [] : [headline(checked)]),
    ...problemLines(details),
    ...compared,
    ...details.events.map((line) => `  ${line}`),
    ...details.advice,
  ];
}

export function comparedLines(
  { notes, gateRows, changes, sources }: ComparisonDetails,
  maxRows = Number.POSITIVE_INFINITY,
): string[] {
  const gate = gateRows.length === 0 ? [] : alignedTable(gateAlignment, [gateColumns, ...gateRows]);
  return [...notes, ...gate, ...changeLines(changes, maxRows), ...sources];
}

const maxMetrics = 6;
