import { wordingOf } from "../../scenario/metrics/wording.ts";
import type { Change } from "../compare/comparison.ts";
import { changeCells } from "../compare/comparison-text.ts";
import { codeSpans } from "../safe-text.ts";
import { html, type Markup } from "./markup.ts";

/** A labelled warning below a scorecard. */
export function notice(label: string, text: string): Markup {
  return html`<p class="warning" role="note"><strong>${label}:</strong> ${codeInText(text)}</p>`;
}

/** Text in which backticks enclose code. */
export function codeInText(text: string): Markup {
  return html`${codeSpans(text).map((part, index) => (index % 2 === 0 ? unbroken(part) : html`<code>${part}</code>`))}`;
}

/** Text in which no line breaks between a number and its unit. */
function unbroken(text: string): Markup {
  const parts = text.split(/((?:> )?\d[\d.,]{0,30} (?:[%×]|(?:[nµm]?s|min|h|(?:[KMGT]i)?B(?:\/s)?)\b))/);
  return html`${parts.map((part, index) => (index % 2 === 0 ? part : html`<span class="quantity">${part}</span>`))}`;
}

/** A shell command, to which the page's script adds a button that copies it. */
export function commandBlock(command: string): Markup {
  return html`<pre class="command" tabindex="0">${command}</pre>`;
}

/**
 * A table in a region that scrolls by itself on narrow screens. Cells of columns marked `number` are set to the right.
 */
export function dataTable(options: {
  /** Id of the heading that names it. */
  readonly titleId: string;
  readonly columns: readonly { readonly name: string; readonly isNumber?: boolean }[];
  readonly rows: readonly (readonly (string | Markup)[])[];
}): Markup {
  const { titleId, columns, rows } = options;
  const classOf = (column: number) => (columns[column]?.isNumber ? "number" : "text");
  return html`<div class="scroll" tabindex="0" role="region" aria-labelledby="${titleId}"><table>
<thead><tr>${columns.map(({ name }, column) => html`<th scope="col" class="${classOf(column)}">${name}</th>`)}</tr></thead>
<tbody>${rows.map((cells) => html`<tr>${cells.map((cell, column) => html`<td class="${classOf(column)}">${cell}</td>`)}</tr>\n`)}</tbody>
</table></div>`;
}

/** The metrics that differ, in a collapsed section. `titleId`: of the heading above. */
export function changeTable(titleId: string, changes: readonly Change[]): Markup | null {
  if (changes.length === 0) return null;
  const number = (name: string) => ({ name, isNumber: true });
  return html`<details><summary>All metrics that differ</summary><div class="changes">${dataTable({
    titleId,
    columns: [
      { name: "metric" },
      number("before"),
      number("after"),
      number("difference"),
      number("%"),
      { name: "direction" },
    ],
    rows: changes.map((change) => {
      const [before, after, ...judged] = changeCells(change);
      const metric = html`${wordingOf(change.metric)} <code>${change.metric.name}</code>`;
      return [metric, before, after, ...judged.map((text) => html`<span class="${change.direction}">${text}</span>`)];
    }),
  })}</div></details>`;
}
