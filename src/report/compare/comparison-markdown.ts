import { countOf } from "../format.ts";
import { markdownTable } from "../markdown-table.ts";
import { code } from "../safe-text.ts";
import type { Change } from "./comparison.ts";
import { changeCells } from "./comparison-text.ts";

/** A folded table of the metrics that differ, with no more than `most` rows; no block if it would be empty. */
export function foldedChanges(changes: readonly Change[], most = changes.length): string[] {
  const rows = changes.slice(0, most).map((change) => [code(change.metric.name), ...changeCells(change)]);
  if (rows.length === 0) return [];
  const table = markdownTable("lrrrrl", ["metric", "before", "after", "difference", "%", ""], rows);
  const more = changes.length > most ? `\n\nAnd ${countOf(changes.length - most, "more metric")}.` : "";
  return [`<details><summary>All metrics that differ</summary>\n\n${table}${more}\n\n</details>`];
}
