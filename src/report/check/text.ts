import { comparisonLines } from "../compare/comparison-text.ts";
import { countOf } from "../format.ts";
import { visibleText } from "../safe-text.ts";
import { alignedTable } from "../text-table.ts";
import { type CheckedScenario, hasDetails, type Recording, type State } from "./checked.ts";
import { headline, otherSettings } from "./headline.ts";
import { formatBandwidth, formatStates, type OverviewRow, overviewColumns, overviewOf } from "./overview.ts";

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
    table(rows),
    ...shown.map((checked) => section(checked, detailLines(checked, isVerbose))),
    // Why a scenario fails is never left for a second run.
    ...others.flatMap((checked) => (reasons(checked).length === 0 ? [] : [section(checked, reasons(checked))])),
    [
      `${countOf(all.length, "scenario")}: ${formatStates(rows)}${hint}`,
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

/** The states that fail the check. */
const loudStates: readonly State[] = ["failed", "violated", "changed"];

function section({ name, file }: CheckedScenario, lines: readonly string[]): string[] {
  return [`${name} (${file})`, ...lines.map((line) => `  ${line}`)];
}

function reasons({ failed, expectations }: CheckedScenario): string[] {
  if (failed.length > 0) return failed.map(({ seed, reason }) => `FAILED: seed ${seed}: ${reason}`);
  return expectations.filter(({ met }) => !met).map(({ label, words }) => `VIOLATED: ${label}: ${words}`);
}

function detailLines(checked: CheckedScenario, isVerbose: boolean): string[] {
  const { comparison, divergence, failed } = checked;
  if (failed.length > 0 || comparison === null || comparison.verdict === "same") return reasons(checked);
  return [
    headline(checked),
    ...reasons(checked),
    ...(comparison.sameSettings ? [] : [otherSettings]),
    ...comparisonLines(comparison, divergence, isVerbose ? undefined : maxMetrics),
  ];
}

const maxMetrics = 6;
