import { wordingOf } from "../../scenario/metrics/wording.ts";
import type { Change } from "../compare/comparison.ts";
import { changeCells, mostSignificant } from "../compare/comparison-text.ts";
import { countOf } from "../format.ts";
import { html, type Markup } from "./markup.ts";
import { dataTable } from "./tables.ts";

/** The most important changes, and the others in a collapsed section. `titleId`: of the heading above. */
export function changeTables(titleId: string, changes: readonly Change[]): Markup | null {
  if (changes.length === 0) return null;
  const telling = mostSignificant(changes);
  const others = changes.filter((change) => !telling.includes(change));
  return html`${changeTable(titleId, telling)}${
    others.length === 0
      ? null
      : html`<details><summary>${countOf(others.length, "more metric")}</summary>${changeTable(titleId, others)}</details>`
  }`;
}

function changeTable(titleId: string, changes: readonly Change[]): Markup {
  const number = (name: string) => ({ name, isNumber: true });
  return html`<div class="changes">${dataTable({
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
  })}</div>`;
}
