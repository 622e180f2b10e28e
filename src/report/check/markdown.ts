import { assertDefined } from "../../kernel/assert.ts";
import { foldedChanges } from "../compare/comparison-markdown.ts";
import { andMore, countOf } from "../format.ts";
import { markdownTable } from "../markdown-table.ts";
import { code, codeBlock, plain } from "../safe-text.ts";
import { scorecardMarkdown } from "../scorecard/layout.ts";
import {
  type CheckedScenario,
  failingMetrics,
  hasDetails,
  outcomeOf,
  type Recording,
  subjectLines,
} from "./checked.ts";
import { type Details, detailsOf } from "./details.ts";
import { headline } from "./headline.ts";
import {
  formatBandwidth,
  formatStates,
  leadingFailures,
  type OverviewCell,
  type OverviewRow,
  overviewColumns,
  overviewOf,
} from "./overview.ts";

/** The first line, by which bots find the comment. */
export const markdownMarker = "<!-- gossipsim-check -->";

/** Bytes that GitHub takes for one comment; it counts characters, of which there are never more. */
export const commentLimit = 65_536;

/**
 * Checked scenarios as a comment on a pull request: what failed, the effect on bandwidth and the worst scenarios; all
 * else folded away. Of at most `limit` bytes: what matters least is left out first, and said to be.
 */
export function checkedMarkdown(
  all: readonly CheckedScenario[],
  recording: Recording,
  limit: number = commentLimit,
): string {
  const rows = overviewOf(all, recording);
  for (const detail of details) {
    const text = joined(blocks(rows, recording, detail));
    if (bytesOf(text) <= limit) return text;
  }
  return cut(blocks(rows, recording, assertDefined(details.at(-1))), limit);
}

/** How much detail a scenario gets. */
interface Detail {
  /** Metrics beyond the scorecards. */
  readonly otherMetrics: number;
  readonly origin: boolean;
  readonly scorecards: boolean;
  /** What is said about what is left out. */
  readonly note: string | null;
}

const details: readonly Detail[] = [
  { otherMetrics: Number.POSITIVE_INFINITY, origin: true, scorecards: true, note: null },
  { otherMetrics: 40, origin: true, scorecards: true, note: "most of the other metrics" },
  { otherMetrics: 0, origin: true, scorecards: true, note: "all but the scorecards" },
  { otherMetrics: 0, origin: false, scorecards: true, note: "all but the scorecards, and where changes come from" },
  { otherMetrics: 0, origin: false, scorecards: false, note: "all metrics" },
];

/** Rows above the folded parts. An unfolded failure takes the space of two, and a note on omissions that of one. */
const maxRows = 10;

/** Each block is whole in itself, so that the comment can end after any. */
function blocks(rows: readonly OverviewRow[], recording: Recording, detail: Detail): string[] {
  const detailed = rows.filter(({ checked }) => hasDetails(checked));
  const failures = leadingFailures(rows);
  const shown = detailed.slice(0, maxRows - 2 * failures.length - Number(detail.note !== null));
  const others = rows.filter((row) => !shown.includes(row));
  const bandwidth = formatBandwidth(rows.map(({ checked }) => checked));
  const withheld = recording === "withheld" ? "; nothing was recorded" : "";
  const sections = detailed.map((row) => section(row, recording, detail)).join("\n\n");
  const subjects = subjectLines(rows.map(({ checked }) => checked));
  const more = countOf(others.length, shown.length === 0 ? "scenario" : "more scenario");
  const title = failures.length === 0 ? "gossipsim check" : "❌ gossipsim check failed";
  return [
    `${markdownMarker}\n### ${title}: ${formatStates(rows)}${withheld}`,
    ...failures.flatMap(({ checked }) => failureBlocks(checked, recording)),
    ...(bandwidth === null ? [] : [`**Bandwidth:** ${bandwidth}`]),
    ...(shown.length === 0 ? [] : [overviewTable(shown)]),
    ...(subjects.length > 1
      ? [folded("What was simulated", codeBlock(subjects))]
      : subjects.map((line) => plain(line))),
    ...(detail.note === null ? [] : [`_Omitted for length: ${detail.note}._`]),
    ...(others.length === 0 ? [] : [folded(`${more}: ${formatStates(others)}`, overviewTable(others))]),
    ...(detailed.length === 0 ? [] : [folded(`Details of ${countOf(detailed.length, "scenario")}`, sections)]),
  ];
}

function failureBlocks(checked: CheckedScenario, recording: Recording): string[] {
  const { problems, scorecard, advice } = detailsOf(checked, recording);
  const found = problems[0] === undefined ? "" : `\n- ${plain(`${problems[0].subject}: ${problems[0].text}`)}`;
  const head = `❌ **${plain(checked.name)}**: ${plain(headline(checked))}${found}`;
  if (scorecard === null || failingMetrics(checked, recording).length === 0) return [head];
  return [head, ...scorecardMarkdown(scorecard), ...(advice.length === 0 ? [] : [codeBlock(advice)])];
}

function folded(summary: string, content: string): string {
  return `<details><summary>${summary}</summary>\n\n${content}\n\n</details>`;
}

function overviewTable(rows: readonly OverviewRow[]): string {
  return markdownTable(
    `ll${"r".repeat(overviewColumns.length)}`,
    ["scenario", "result", ...overviewColumns.map(({ title }) => title)],
    rows.map(({ checked, state, fails, cells, note }) => [
      `${fails ? "❌ " : ""}${code(checked.name)}`,
      note === "" ? state : outcomeOf(checked) === "violated" ? `**${plain(note)}**` : `${state}: ${plain(note)}`,
      ...cells.map(formatCell),
    ]),
  );
}

const marks = { worse: " 🔴", better: " 🟢", neither: "" } as const;

function formatCell({ after, change, direction }: OverviewCell): string {
  return plain(`${after?.words ?? "–"}${change === "" ? "" : ` (${change})`}${marks[direction]}`);
}

function joined(blocks: readonly string[]): string {
  return `${blocks.join("\n\n")}\n`;
}

/** Keeps the blocks that fit in `limit`, with a note on the rest. Empty if not even the note fits. */
function cut(blocks: readonly string[], limit: number): string {
  const note = "_The rest is omitted for length._";
  for (let count = blocks.length - 1; count >= 0; count--) {
    const text = joined([...blocks.slice(0, count), note]);
    if (bytesOf(text) <= limit) return text;
  }
  return "";
}

function section({ checked, state }: OverviewRow, recording: Recording, detail: Detail): string {
  const { problems, notes, scorecard, changes, sources, events, advice } = detailsOf(checked, recording);
  const head = `**${plain(checked.name)}** ${state}: ${plain(headline(checked))} (${code(checked.file)})`;
  const blocks = [head, ...problemBlocks(problems), ...notes.map((note) => `- ${plain(note)}`)];
  if (detail.scorecards && scorecard !== null) blocks.push(...scorecardMarkdown(scorecard));
  const lines = [...(detail.origin ? [...sources, ...events.map((line) => `  ${line}`)] : []), ...advice];
  if (lines.length > 0) blocks.push(codeBlock(lines));
  return [...blocks, ...foldedChanges(changes, detail.otherMetrics)].join("\n\n");
}

function problemBlocks(problems: Details["problems"]): string[] {
  if (problems.length === 0) return [];
  const listed = problems.slice(0, maxListed);
  const rest = andMore(problems, maxListed);
  if (problems[0]?.state === "failed")
    return [codeBlock([...listed.map(({ subject, text }) => `${subject}: ${text}`), ...rest])];
  const rows = listed.map(({ subject, text }) => [code(subject), plain(text)]);
  return [markdownTable("ll", ["violated expectation", "result"], rows), ...rest];
}

/** The most failed runs, and the most violated expectations, to list. */
const maxListed = 20;

function bytesOf(text: string): number {
  return new TextEncoder().encode(text).length;
}
