import { codeSpans } from "../safe-text.ts";
import { maxColumns, shownRows } from "../scorecard/layout.ts";
import type { Scorecard, ScorecardRow } from "../scorecard/scorecard.ts";
import { withUnitsTied } from "../text-layout.ts";
import { transposed } from "../text-table.ts";
import { html, type Markup } from "./markup.ts";

/** The table, its footnotes and the verdict, with the other rows behind a click. `name` tells a page's tables apart. */
export function scorecardBlock(card: Scorecard, name = "scorecard"): Markup {
  const { rows, footnotes, sentences } = card;
  const details = rows.filter(({ isDetail }) => isDetail);
  return html`<div class="scorecard">${table(card, shownRows(card), name)}
${footnotes.length === 0 ? null : html`<p class="note">${withCode(footnotes.join("; "))}</p>`}
${details.length === 0 ? null : html`<details><summary>More rows</summary>${table(card, details, `${name}, more rows`)}</details>`}
</div>
${sentences.length === 0 ? null : html`<div class="verdict">${sentences.map((sentence) => html`<p>${withCode(sentence)}</p>`)}</div>`}`;
}

function table({ field, sides }: Scorecard, rows: readonly ScorecardRow[], name: string): Markup {
  const hasNotes = rows.some(({ notes }) => notes);
  const upright = [
    [
      field || "metric",
      ...sides.map((side) => side || "value"),
      ...(hasNotes ? [sides.length > 1 ? "change" : "note"] : []),
    ].map((title) => html`${title}`),
    ...rows.map(({ metric, label, cells, notes = [] }) => [
      html`<span title="${metric}">${label}</span>`,
      ...cells.map(({ text, isBest, isBad }) =>
        isBest || isBad
          ? html`<strong class="${isBad ? "worse" : "better"}">${isBest ? "* " : ""}${text}</strong>`
          : html`${text}`,
      ),
      ...(hasNotes ? [html`${notes.join(" ")}`] : []),
    ]),
  ];
  const [head = [], ...body] = sides.length > maxColumns ? transposed(upright) : upright;
  const classOf = (column: number) => (column === 0 || (hasNotes && column > sides.length) ? "text" : "number");
  const line = ([title = html``, ...cells]: readonly Markup[]) =>
    html`<tr><th scope="row">${title}</th>${cells.map((cell, index) => html`<td class="${classOf(index + 1)}">${cell}</td>`)}</tr>\n`;
  return html`<div class="scroll" tabindex="0" role="region" aria-label="${name}"><table>
<thead><tr>${head.map((title, column) => html`<th scope="col" class="${classOf(column)}">${title}</th>`)}</tr></thead>
<tbody>${body.map(line)}</tbody></table></div>`;
}

function withCode(text: string): Markup {
  return html`${codeSpans(text).map((part, index) => (index % 2 === 0 ? withUnitsTied(part) : html`<code>${part}</code>`))}`;
}
