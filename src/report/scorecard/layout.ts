// The scorecard as plain text and as Markdown. `html/scorecard-table.ts` has it for pages.

import { markdownTable } from "../markdown-table.ts";
import { plain, prose } from "../safe-text.ts";
import { hanging, wrap } from "../text-layout.ts";
import { alignedTable, foldedTable, transposed } from "../text-table.ts";
import type { Scorecard, ScorecardRow } from "./scorecard.ts";

/** More sides than this become lines instead of columns. */
export const maxColumns = 6;

export function shownRows({ rows }: Scorecard, isVerbose = false): ScorecardRow[] {
  return rows.filter(({ isDetail }) => isVerbose || !isDetail);
}

/** The table, its footnotes and the verdict, indented, within `width` columns where possible. */
export function scorecardLines(card: Scorecard, width: number, isVerbose = false): string[] {
  const { footnotes, sentences } = card;
  // An expectation has semicolons of its own.
  const canJoin = !footnotes.some((note) => /^[✓✗]/.test(note));
  return [
    ...tableLines(card, shownRows(card, isVerbose), width - 2).map((line) => `  ${line}`.trimEnd()),
    ...(canJoin ? [footnotes.join("; ")] : footnotes).flatMap((note) => (note ? hanging("  ", note, width) : [])),
    ...(sentences.length === 0 ? [] : ["", ...sentences.flatMap((sentence) => hanging("  ", sentence, width))]),
  ];
}

function tableLines({ field, sides }: Scorecard, rows: readonly ScorecardRow[], width: number): string[] {
  const blank = rows.some(({ cells }) => cells.some(({ isBest }) => isBest)) ? " " : "";
  const head = [field, ...sides.map((side) => side + blank)];
  const body = rows.map(({ label, cells }) => [
    label,
    ...cells.map(({ text, isBest }) => text + (isBest ? "*" : blank)),
  ]);
  const align = "l".padEnd(head.length, "r");
  if (sides.length === 1 && sides[0] === "")
    return alignedTable(align, body).flatMap((line, index) =>
      hanging(`${line}  `, rows[index]?.notes?.join("; ") ?? "", Math.max(width, line.length + 22)),
    );
  if (rows.some(({ notes }) => notes))
    return alignedTable(`${align}rll`, [
      head,
      ...body.map((cells, index) => [...cells, ...(rows[index]?.notes ?? [])]),
    ]);
  const upright = foldedTable([head, ...body], width);
  if (upright.length === rows.length + 1) return upright;
  const [labels = [], ...lines] = transposed([head, ...body]);
  const byLines = foldedTable(
    [...transposed(labels.map((label) => twoLines(label).map((part) => part + blank))), ...lines],
    width,
  );
  return byLines.length <= upright.length ? byLines : upright;
}

function twoLines(label: string): string[] {
  const [first = "", ...rest] = wrap(label, Math.max(9, 0.7 * label.length));
  return rest.length === 0 ? ["", first] : [first, rest.join(" ")];
}

/** The blocks of the table, its footnotes and the verdict. */
export function scorecardMarkdown(card: Scorecard): string[] {
  const { field, sides, footnotes, sentences } = card;
  const rows = shownRows(card);
  const hasNotes = rows.some(({ notes }) => notes);
  const upright = [
    [field, ...sides, ...(hasNotes ? [""] : [])].map(plain),
    ...rows.map(({ label, cells, notes = [] }) => [
      plain(label),
      ...cells.map(({ text, isBest }) => (isBest ? `**${plain(text)}**\\*` : plain(text))),
      ...(hasNotes ? [prose(notes.join(" "))] : []),
    ]),
  ];
  const [head = [], ...body] = sides.length > maxColumns ? transposed(upright) : upright;
  const align = "l".padEnd(head.length - 1, "r") + (hasNotes ? "l" : "r");
  return [markdownTable(align, head, body), prose(footnotes.join("; ")), prose(sentences.join(" "))].filter(Boolean);
}
