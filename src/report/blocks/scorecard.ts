import { html, type Markup } from "../html/markup.ts";
import { byGroup, maxColumns, sectionHeads, shownRows, sidewaysTables } from "../scorecard/layout.ts";
import type { Scorecard, ScorecardCell, ScorecardRow } from "../scorecard/scorecard.ts";
import { transposed } from "../text-table.ts";
import { type Block, type Blocks, box, folded, htmlOf, markdownOf, pageOnly, paragraph, table } from "./blocks.ts";
import { htmlText, prose, strong, type Text } from "./text.ts";

/** The table, its footnotes and the verdict. The page has the other rows behind a click. `name` tells its tables apart. */
export function scorecardBlocks(card: Scorecard, name = "scorecard"): Blocks {
  const details = card.rows.filter(({ isDetail }) => isDetail);
  const more = pageOnly(() => htmlOf(folded("More rows", tables(card, details, `${name}, more rows`))));
  return [
    box("scorecard", tables(card, shownRows(card), name), paragraph(prose(card.footnotes.join("; ")), "note"), more),
    card.sentences.map((sentence) => paragraph(prose(sentence))),
  ];
}

function tables(card: Scorecard, rows: readonly ScorecardRow[], name: string): Block {
  if (rows.length === 0) return null;
  const isSideways = card.sides.length > maxColumns;
  const parts = isSideways ? sidewaysTables(rows) : [rows];
  return {
    markdown: () => markdownOf(parts.map((some) => plainTable(card, some, isSideways))),
    html: () =>
      html`<div class="scroll" tabindex="0" role="region" aria-label="${name}">${parts.map((some) => html`<table>\n${(isSideways ? sideways : upright)(card, some)}</table>`)}</div>`,
  };
}

/** For Markdown, in which no cell can span a group of rows. */
function plainTable({ field, sides }: Scorecard, rows: readonly ScorecardRow[], isSideways: boolean): Block {
  const hasNotes = rows.some(({ notes }) => notes);
  const heads = sectionHeads(rows);
  const grid: Text[][] = [
    ["", field, ...sides, ...(hasNotes ? [""] : [])],
    ...rows.map(({ label, cells, notes = [] }, index) => [
      heads[index] ? strong(heads[index]) : "",
      label,
      ...cells.map(({ text, ratio }) => text + (ratio ? ` (${ratio})` : "")),
      ...(hasNotes ? [prose(notes.join(" "))] : []),
    ]),
  ];
  const [head = [], ...body] = isSideways ? transposed(grid) : grid;
  const align = (isSideways ? "l" : "ll").padEnd(head.length - 1, "r") + (hasNotes ? "l" : "r");
  return table("scorecard", align, head, body);
}

/** A column for each side. */
function upright({ field, sides }: Scorecard, rows: readonly ScorecardRow[]): Markup {
  const hasNotes = rows.some(({ notes }) => notes);
  const line = (row: ScorecardRow, index: number, { length }: readonly ScorecardRow[]) => {
    const group = row.group
      ? html`<th scope="rowgroup" rowspan="${length}">${row.group}</th>`
      : html`<td rowspan="${length}"></td>`;
    const note = hasNotes ? html`<td class="text">${htmlText(prose(row.notes?.join(" ") ?? ""))}</td>` : null;
    return html`<tr>${index === 0 ? group : null}<th scope="row">${labelOf(row)}</th>${row.cells.map(cellOf)}${note}</tr>\n`;
  };
  const titles = sides.map((side) => html`<th scope="col" class="number">${side || "value"}</th>`);
  const last = hasNotes ? html`<th scope="col" class="text">${sides.length > 1 ? "change" : "note"}</th>` : null;
  return html`<thead><tr><th scope="col" class="text" colspan="2">${field || "metric"}</th>${titles}${last}</tr></thead>
${byGroup(rows).map((group) => html`<tbody>${group.map(line)}</tbody>`)}`;
}

/** A line for each side. */
function sideways({ field, sides }: Scorecard, rows: readonly ScorecardRow[]): Markup {
  const groups = byGroup(rows).map(({ length, 0: first }) =>
    first?.group
      ? html`<th scope="colgroup" colspan="${length}">${first.group}</th>`
      : html`<td colspan="${length}"></td>`,
  );
  const line = (side: string, index: number) =>
    html`<tr><th scope="row">${side}</th>${rows.flatMap(({ cells }) => cells[index] ?? []).map(cellOf)}</tr>\n`;
  return html`<thead><tr><td></td>${groups}</tr>
<tr><th scope="col" class="text">${field || "side"}</th>${rows.map((row) => html`<th scope="col" class="number">${labelOf(row)}</th>`)}</tr></thead>
<tbody>${sides.map(line)}</tbody>`;
}

function labelOf({ metric, label }: ScorecardRow): Markup {
  return html`<span title="${metric}">${label}</span>`;
}

function cellOf({ text, ratio, isBad }: ScorecardCell): Markup {
  return html`<td class="number">${isBad ? html`<strong class="worse">${text}</strong>` : text}${ratio ? html`<span class="ratio"> ${ratio}</span>` : null}</td>`;
}
