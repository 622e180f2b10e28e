import { byGroup, maxColumns, shownRows, sidewaysTables } from "../scorecard/layout.ts";
import type { Scorecard, ScorecardCell, ScorecardRow } from "../scorecard/scorecard.ts";
import { codeInText } from "./blocks.ts";
import { html, type Markup } from "./markup.ts";

/** The table, its footnotes and the verdict, with the other rows behind a click. `name` tells a page's tables apart. */
export function scorecardBlock(card: Scorecard, name = "scorecard"): Markup {
  const { footnotes, sentences } = card;
  const details = card.rows.filter(({ isDetail }) => isDetail);
  return html`<div class="scorecard">${table(card, shownRows(card), name)}
${footnotes.length === 0 ? null : html`<p class="note">${codeInText(footnotes.join("; "))}</p>`}
${details.length === 0 ? null : html`<details><summary>More rows</summary>${table(card, details, `${name}, more rows`)}</details>`}
</div>
${sentences.map((sentence) => html`<p>${codeInText(sentence)}</p>`)}`;
}

function table(card: Scorecard, rows: readonly ScorecardRow[], name: string): Markup {
  const tables =
    card.sides.length > maxColumns ? sidewaysTables(rows).map((some) => sideways(card, some)) : [upright(card, rows)];
  return html`<div class="scroll" tabindex="0" role="region" aria-label="${name}">${tables.map((content) => html`<table>\n${content}</table>`)}</div>`;
}

/** A column for each side. */
function upright({ field, sides }: Scorecard, rows: readonly ScorecardRow[]): Markup {
  const hasNotes = rows.some(({ notes }) => notes);
  const line = (row: ScorecardRow, index: number, { length }: readonly ScorecardRow[]) => {
    const group = row.group
      ? html`<th scope="rowgroup" rowspan="${length}">${row.group}</th>`
      : html`<td rowspan="${length}"></td>`;
    const note = hasNotes ? html`<td class="text">${codeInText(row.notes?.join(" ") ?? "")}</td>` : null;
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
