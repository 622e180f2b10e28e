import { type GroupedRow, groupedRows, maxColumns, shownRows } from "../scorecard/layout.ts";
import type { Scorecard, ScorecardCell } from "../scorecard/scorecard.ts";
import { codeInText } from "./blocks.ts";
import { html, type Markup } from "./markup.ts";

/** The table, its footnotes and the verdict, with the other rows behind a click. `name` tells a page's tables apart. */
export function scorecardBlock(card: Scorecard, name = "scorecard"): Markup {
  const { footnotes, sentences } = card;
  const details = groupedRows(card).filter(({ isDetail }) => isDetail);
  return html`<div class="scorecard">${table(card, shownRows(card), name)}
${footnotes.length === 0 ? null : html`<p class="note">${codeInText(footnotes.join("; "))}</p>`}
${details.length === 0 ? null : html`<details><summary>More rows</summary>${table(card, details, `${name}, more rows`)}</details>`}
</div>
${sentences.map((sentence) => html`<p>${codeInText(sentence)}</p>`)}`;
}

function table(card: Scorecard, rows: readonly GroupedRow[], name: string): Markup {
  const content = card.sides.length > maxColumns ? sideways(card, rows) : upright(card, rows);
  return html`<div class="scroll" tabindex="0" role="region" aria-label="${name}"><table>\n${content}</table></div>`;
}

/** A column for each side. */
function upright({ field, sides }: Scorecard, rows: readonly GroupedRow[]): Markup {
  const hasNotes = rows.some(({ notes }) => notes);
  const line = (row: GroupedRow, index: number, { length }: readonly GroupedRow[]) => {
    const group = row.section
      ? html`<th scope="rowgroup" rowspan="${length}">${row.section}</th>`
      : html`<td rowspan="${length}"></td>`;
    const note = hasNotes ? html`<td class="text">${codeInText(row.notes?.join(" ") ?? "")}</td>` : null;
    return html`<tr>${index === 0 ? group : null}<th scope="row">${labelOf(row)}</th>${row.cells.map(cellOf)}${note}</tr>\n`;
  };
  const titles = sides.map((side) => html`<th scope="col" class="number">${side || "value"}</th>`);
  const last = hasNotes ? html`<th scope="col" class="text">${sides.length > 1 ? "change" : "note"}</th>` : null;
  return html`<thead><tr><th scope="col" class="text" colspan="2">${field || "metric"}</th>${titles}${last}</tr></thead>
${groupsOf(rows).map((group) => html`<tbody>${group.map(line)}</tbody>`)}`;
}

/** A line for each side. */
function sideways({ field, sides }: Scorecard, rows: readonly GroupedRow[]): Markup {
  const groups = groupsOf(rows).map(({ length, 0: first }) =>
    first?.section
      ? html`<th scope="colgroup" colspan="${length}">${first.section}</th>`
      : html`<td colspan="${length}"></td>`,
  );
  const line = (side: string, index: number) =>
    html`<tr><th scope="row">${side}</th>${rows.flatMap(({ cells }) => cells[index] ?? []).map(cellOf)}</tr>\n`;
  return html`<thead><tr><td></td>${groups}</tr>
<tr><th scope="col" class="text">${field || "side"}</th>${rows.map((row) => html`<th scope="col" class="number">${labelOf(row)}</th>`)}</tr></thead>
<tbody>${sides.map(line)}</tbody>`;
}

function groupsOf(rows: readonly GroupedRow[]): GroupedRow[][] {
  return [...new Set(rows.map(({ section }) => section))].map((name) => rows.filter(({ section }) => section === name));
}

function labelOf({ metric, label }: GroupedRow): Markup {
  return html`<span title="${metric}">${label}</span>`;
}

function cellOf({ text, ratio, isBad }: ScorecardCell): Markup {
  return html`<td class="number">${isBad ? html`<strong class="worse">${text}</strong>` : text}${ratio ? html`<span class="ratio"> ${ratio}</span>` : null}</td>`;
}
