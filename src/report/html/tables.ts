import { html, type Markup } from "./markup.ts";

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
