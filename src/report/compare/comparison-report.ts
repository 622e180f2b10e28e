import { assertDefined } from "../../kernel/assert.ts";
import { renamedInComparison } from "../../scenario/compat/old-names.ts";
import { withOldNames } from "../../scenario/compat/renamed.ts";
import { formatChange } from "../check/headline.ts";
import { countOf } from "../format.ts";
import { writeJson } from "../json.ts";
import { markdownTable } from "../markdown-table.ts";
import { formatKeys } from "../run/key-kinds.ts";
import { code, codeBlock, plain, visibleLine } from "../safe-text.ts";
import { formatSubject, keysClause } from "../subject.ts";
import { hanging } from "../text-layout.ts";
import { alignedTable } from "../text-table.ts";
import { attribute } from "./attribution.ts";
import { billLines } from "./bills.ts";
import { bySize, type Comparison, isNoticeable } from "./comparison.ts";
import { comparisonFields } from "./comparison-json.ts";
import { comparisonTable, foldedMetrics } from "./comparison-markdown.ts";
import { comparisonLines, formatAttribution, mostSignificant, type ShownDivergence } from "./comparison-text.ts";
import { formatRanking } from "./ranking.ts";
import { readableDifference, type SettingsDifference } from "./settings-difference.ts";
import { figuresNote, formatCaveats, formatWarnings, type NamedReport, type SideBySide } from "./sides.ts";

/** Two to eight reports, and how they differ. */
export interface ComparedReports {
  readonly table: SideBySide;
  /** Each later side against the first; none after an interrupt. */
  readonly pairs: readonly ComparedPair[];
}

export interface ComparedPair {
  readonly before: NamedReport;
  readonly after: NamedReport;
  readonly comparison: Comparison;
  /** Where the events first differ. Only computed when there are two sides. */
  readonly divergence: ShownDivergence | null;
  readonly settings: readonly SettingsDifference[];
}

/** Two sides are a before and an after; more are alternatives. Null for those. */
export function onlyPair({ pairs }: ComparedReports): ComparedPair | null {
  return pairs.length === 1 ? assertDefined(pairs[0]) : null;
}

/** `a → b`, or `a, b, c`. */
export function comparisonName({ table: { sides } }: ComparedReports): string {
  if (sides.length > 4) return `${sides[0]?.name} and ${sides.length - 1} other sides`;
  return sides.map(({ name }) => name).join(sides.length === 2 ? " → " : ", ");
}

/** The seeds, and what was simulated. */
export function formatConditions({ seeds, sides, isInterrupted }: SideBySide): string {
  const subject = formatSubject(sides.map(({ report }) => report.scenario));
  return `${seeds.length === 1 ? `seed ${seeds[0]}` : countOf(seeds.length, "seed")}${isInterrupted ? " (interrupted)" : ""}; ${subject}${keysClause(formatKeys(sides.flatMap(({ runs }) => runs)))}`;
}

/** The answer, in a line or a few. */
export function verdictLines(compared: ComparedReports): string[] {
  if (compared.table.isInterrupted) return ["INTERRUPTED: these are the sides and seeds so far, without a ranking"];
  if (compared.pairs.every(({ comparison }) => comparison.verdict === "same")) {
    return ["nothing differs: all runs are the same, event by event"];
  }
  return formatRanking(compared.table);
}

/** What is wrong with a side comes first, since it puts the verdict in doubt. */
function answerLines(compared: ComparedReports): string[] {
  return [...formatWarnings(compared.table), ...verdictLines(compared), ...formatCaveats(compared.table)];
}

/**
 * Plain text for people, in `width` columns where it can be wrapped. Ends with a newline. `folder`: where the files
 * are; null for nowhere. `verbose` adds the metrics and the first event in which two sides differ.
 */
export function comparisonText(
  compared: ComparedReports,
  folder: string | null,
  width: number,
  verbose = false,
  shownRemarks: readonly string[] = [],
): string {
  const { table } = compared;
  const pair = onlyPair(compared);
  const indented = (lines: readonly string[]) => lines.map((line) => `  ${line}`);
  const answer = answerLines(compared).filter((line) => !shownRemarks.includes(line));
  const isTimed = table.columns.some(({ metric }) => metric === "dissemination.t99.p50");
  const key = isTimed ? ["(reached and bound are times of the median update)"] : [];
  const blocks = [
    [
      visibleLine(`${comparisonName(compared)}: ${formatConditions(table)}`),
      ...answer.flatMap((line) => hanging("  ", line, width)),
    ],
    indented([...alignedTable(`l${"r".repeat(table.columns.length)}`, figureRows(table)), ...key]),
    billLines(table).flatMap((line) => hanging("  ", line, width)),
    indented(pair === null ? [] : differenceLines(pair, verbose)).concat(
      folder === null ? [] : `  comparison: ${folder}`,
    ),
  ];
  const filled = blocks.filter(({ length }) => length > 0);
  return `${filled.map((lines) => lines.join("\n")).join("\n\n")}\n`;
}

function figureRows({ columns, sides }: SideBySide): string[][] {
  return [
    ["", ...columns.map(({ title }) => title)],
    ...sides.map(({ name, figures }) => [visibleLine(name, 48), ...figures.map(({ words }) => words)]),
  ];
}

function differenceLines({ comparison, divergence, settings }: ComparedPair, verbose: boolean): string[] {
  const maxSettings = verbose ? 20 : 3;
  return [
    ...settings
      .slice(0, maxSettings)
      .map(readableDifference)
      .map(({ path, before, after }) => `${path}: ${before} → ${after}`),
    ...(settings.length > maxSettings ? [`and ${countOf(settings.length - maxSettings, "more setting")}`] : []),
    ...(comparison.verdict === "same" || !verbose ? [] : comparisonLines(comparison, divergence)),
  ];
}

/**
 * `comparison.json`. Of two sides: the fields of `check`'s json reporter, with the settings that differ. Of more: a
 * list of those.
 */
export function comparisonJson(compared: ComparedReports): string {
  const { seeds, columns } = compared.table;
  const sides = compared.table.sides.map(({ name, report, figures, loss }) => ({
    name,
    scenario: report.scenario.name,
    figures: Object.fromEntries(columns.map(({ metric }, column) => [metric, assertDefined(figures[column]).value])),
    censored: columns.filter((_, column) => figures[column]?.isCensored).map(({ metric }) => metric),
    deliveredLess: loss,
  }));
  const { isInterrupted } = compared.table;
  const ranking = isInterrupted ? [] : formatRanking(compared.table);
  const pair = onlyPair(compared);
  if (pair !== null)
    return writeJson({
      format: "gossipsim-comparison/1",
      ...withOldNames(pairFields(pair), renamedInComparison),
      ranking,
      sides,
    });
  return writeJson({
    // Readers of the complete format must not take a part for the whole.
    ...(isInterrupted
      ? { format: "gossipsim-partial-comparison/1", interrupted: true }
      : { format: "gossipsim-comparisons/1" }),
    seeds,
    ranking,
    sides,
    comparisons: compared.pairs.map(pairFields),
  });
}

function pairFields({ before, after, comparison, divergence, settings }: ComparedPair) {
  return {
    before: { name: before.name, scenario: before.report.scenario.name },
    after: { name: after.name, scenario: after.report.scenario.name },
    headline: formatChange(comparison),
    settings,
    ...comparisonFields(comparison),
    firstDifference: divergence,
  };
}

/** `summary.md`. Ends with a newline. */
export function comparisonSummary(
  compared: ComparedReports,
  options: { readonly charts: readonly { readonly file: string; readonly title: string }[]; readonly command: string },
): string {
  const { table, pairs } = compared;
  const [head = [], ...rows] = figureRows(table).map((row) => row.map(plain));
  const pair = onlyPair(compared);
  const blocks = [
    `# ${plain(comparisonName(compared))}: ${plain(formatConditions(table))}`,
    answerLines(compared)
      .map((line) => `- ${plain(line)}`)
      .join("\n"),
    markdownTable(`l${"r".repeat(table.columns.length)}`, head, rows),
    figuresNote(table),
    billLines(table)
      .map((line) => `- ${plain(line)}`)
      .join("\n"),
    ...options.charts.map(({ file, title }) => `![${title}](${file})`),
    ...(pair === null ? pairs.flatMap(alternativeBlocks) : pairBlocks(pair)),
    "## Reproduce",
    codeBlock([options.command]),
  ];
  return `${blocks.filter((block) => block !== "").join("\n\n")}\n`;
}

function alternativeBlocks({ before, after, comparison }: ComparedPair): string[] {
  const telling = mostSignificant(comparison.changes);
  return [
    `## ${plain(before.name)} → ${plain(after.name)}`,
    comparison.verdict === "same" ? "Nothing differs." : `${plain(formatChange(comparison))}.`,
    ...(telling.length === 0 ? [] : [comparisonTable(telling)]),
  ];
}

function pairBlocks({ comparison, divergence, settings }: ComparedPair): string[] {
  const telling = mostSignificant(comparison.changes);
  const others = comparison.changes.filter((change) => !telling.includes(change)).sort(bySize);
  const [larger, smaller] = [others.filter(isNoticeable), others.filter((change) => !isNoticeable(change))];
  return [
    ...(settings.length === 0 ? [] : ["## Settings that differ", settingsTable(settings)]),
    ...(telling.length === 0 ? [] : ["## Metrics that differ", comparisonTable(telling)]),
    ...originBlocks(comparison, divergence),
    ...(larger.length === 0 ? [] : ["## All other metrics that differ", comparisonTable(larger)]),
    ...(smaller.length === 0 ? [] : [foldedMetrics(smaller, smaller.length, "that differ by less than 0.1 %")]),
  ];
}

function settingsTable(settings: readonly SettingsDifference[]): string {
  const rows = settings.map(({ path, before, after }) => [code(path), plain(before), plain(after)]);
  return markdownTable("lll", ["setting", "before", "after"], rows);
}

function originBlocks(comparison: Comparison, divergence: ShownDivergence | null): string[] {
  const from = attribute(comparison).map((area) => `- ${plain(formatAttribution(area))}`);
  const first =
    divergence === null ? [] : [codeBlock([`seed ${divergence.seed}: ${divergence.words}`, ...divergence.lines])];
  return [
    ...(from.length === 0 ? [] : ["## Where the difference comes from", from.join("\n")]),
    ...(first.length === 0 ? [] : ["## First difference", ...first]),
  ];
}
