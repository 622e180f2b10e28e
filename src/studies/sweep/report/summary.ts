import { assertDefined } from "../../../kernel/assert.ts";
import { andMore, describeMetric } from "../../../report/format.ts";
import { code, codeBlock, plain, prose, visibleLine } from "../../../report/safe-text.ts";
import { scorecardMarkdown } from "../../../report/scorecard/layout.ts";
import { markdownTable } from "../../../report/text-table.ts";
import { formatIds } from "../../../scenario/cluster/node-words.ts";
import { type MetricName, metricByName } from "../../../scenario/metrics/catalog.ts";
import type { Axis } from "../../../scenario/sweep/sweep.ts";
import type { SweepAnalysis } from "./analysis.ts";
import { recommendations, type SetLine } from "./best.ts";
import { growthKey, growthTables } from "./growth-table.ts";
import { causesAtPoints } from "./statistics.ts";
import { sweepScorecard } from "./sweep-scorecard.ts";
import { formatIncomplete, formatLevels, formatPoint, formatSize } from "./words.ts";

export interface SweepSummaryOptions {
  /** Charts that lie beside the summary; empty when they could not be drawn. */
  readonly charts: readonly { readonly file: string; readonly title: string }[];
  /** The command line that repeats the sweep, or resumes an interrupted one. */
  readonly command: string;
  /** The command line that repeats one of its runs. */
  readonly commandOf: (point: number, seed: number) => string;
  readonly setLine: SetLine;
}

/** `summary.md`: the sweep as a page. Ends with a newline. */
export function sweepMarkdown(analysis: SweepAnalysis, options: SweepSummaryOptions): string {
  const { sweep } = analysis;
  const parts = [
    `# ${plain(sweep.name)}: sweep`,
    sweep.description.trim() === "" ? "" : `> ${plain(sweep.description.trim())}`,
    incomplete(analysis),
    ...scorecardMarkdown(sweepScorecard(analysis, maxPoints)),
    ...causesAtPoints(analysis).map((cause) => `**Cause:** ${prose(cause)}`),
    ...(sweep.remarks ?? []).map((remark) => `**Remark:** ${plain(remark)}.`),
    ...recommendations(analysis, options.setLine).flatMap(({ label, line }) => [
      `**${plain(label)}:**`,
      codeBlock([line], "sh"),
    ]),
    `${plain(formatSize(analysis))}${sweep.method ? `; ${plain(sweep.method)}` : ""}. ${sweep.axes.length === 1 ? "The axis" : "The axes"}:`,
    sweep.axes.map(axisLine).join("\n"),
    `${code("sweep.csv")} has every run, ${code("sweep.json")} the statistics of every point.`,
    ...options.charts.map(({ file, title }) => `![${plain(title)}](${file})`),
    ...growthBlocks(analysis),
    "## Reproduce",
    reproduce(analysis, options),
  ];
  return `${parts.filter((part) => part !== "").join("\n\n")}\n`;
}

const maxPoints = 60;

function incomplete(analysis: SweepAnalysis): string {
  const words = formatIncomplete(analysis);
  if (words === null) return "";
  const { sweep, missing } = analysis;
  const at = (point: number) => plain(formatPoint(sweep, assertDefined(sweep.points[point])));
  const failed = sweep.failed.map(({ point, seed, reason }) => `${at(point)}, seed ${seed}: failed: ${plain(reason)}`);
  const absent = missing.map(
    ({ point, seeds }) => `${at(point)}: not run: ${seeds.length === 1 ? "seed" : "seeds"} ${formatIds(seeds)}`,
  );
  const lines = [...failed, ...absent];
  const more = andMore(lines, maxLines, ` lines in ${code("sweep.json")}`);
  return `**INCOMPLETE: ${words}.** The results cover only the runs that finished.\n\n${list([...lines.slice(0, maxLines), ...more])}`;
}

const maxLines = 20;

function list(lines: readonly string[]): string {
  return lines.map((line) => `- ${line}`).join("\n");
}

/** Describes an axis. If several fields advance together, also lists their values at each level. */
function axisLine(axis: Axis): string {
  const { name, paths, levels } = axis;
  const head = `- **${plain(name)}:** ${plain(formatLevels(axis))}.`;
  if (paths.length === 1) return head;
  const fields = paths.map(
    (path, field) => `  - ${code(path)}: ${levels.map(({ values }) => code(assertDefined(values[field]))).join(", ")}`,
  );
  return [head, ...fields].join("\n");
}

function growthBlocks(analysis: SweepAnalysis): string[] {
  const tables = growthTables(analysis);
  const blocks = tables.flatMap(({ title, head, rows }) => {
    const cells = rows.map((row) => row.map(plain));
    return [`### ${plain(title)}`, markdownTable("l".padEnd(head.length, "r"), head.map(plain), cells)];
  });
  return tables.length === 0 ? [] : ["## Growth", ...blocks, plain(growthKey(analysis, tables))];
}

function reproduce({ sweep, points }: SweepAnalysis, { command, commandOf }: SweepSummaryOptions): string {
  const worst = sweep.metrics.flatMap((name) => {
    const run = worstRun(points, name);
    if (run === null) return [];
    const { point, seed, value, censored } = run;
    const where = `${formatPoint(sweep, assertDefined(sweep.points[point]))}, seed ${seed}`;
    const head = `# the worst ${name}: ${describeMetric(assertDefined(metricByName.get(name)), value, censored)} at ${where}`;
    return ["", visibleLine(head), commandOf(point, seed)];
  });
  return codeBlock(["# the sweep; resumes an interrupted one", command, ...worst], "sh");
}

interface WorstRun {
  readonly point: number;
  readonly seed: number;
  readonly value: number | null;
  readonly censored?: boolean;
}

/** The first run without a value, as nothing is worse; null for what only describes, and where nothing was measured. */
function worstRun(points: SweepAnalysis["points"], name: MetricName): WorstRun | null {
  const { worse } = assertDefined(metricByName.get(name));
  const candidates = points.flatMap(({ point, metrics }): WorstRun[] => {
    const { over, missing } = assertDefined(metrics.get(name));
    if (missing.length > 0) return [{ point, seed: assertDefined(missing[0]), value: null }];
    return over === null ? [] : [{ point, ...over.worst, censored: over.censored?.includes("worst") ?? false }];
  });
  if (worse === "neither" || candidates.length === 0) return null;
  const cost = ({ value }: WorstRun) =>
    value === null ? Number.POSITIVE_INFINITY : worse === "lower" ? -value : value;
  return candidates.reduce((a, b) => (cost(b) > cost(a) ? b : a));
}
