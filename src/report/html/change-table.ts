import { wordingOf } from "../../scenario/metrics/wording.ts";
import type { Change } from "../compare/comparison.ts";
import { changeCells } from "../compare/comparison-text.ts";
import { html, type Markup } from "./markup.ts";
import { dataTable } from "./tables.ts";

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
