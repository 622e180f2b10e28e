import { padCells } from "./text-table.ts";

/**
 * A pipe table, its columns padded so that it can be read as plain text too. `align`: one letter a column, `l` or `r`.
 * Text that would break a cell is escaped.
 */
export function markdownTable(align: string, head: readonly string[], rows: readonly (readonly string[])[]): string {
  const cells = [head, ...rows].map((row) => row.map(escaped));
  const [top = [], ...body] = padCells(align, cells, 3);
  const rule = top.map(({ length }, column) => (align[column] === "r" ? ":" : "").padStart(length, "-"));
  return [top, rule, ...body].map((row) => `| ${row.join(" | ")} |`).join("\n");
}

function escaped(text: string): string {
  return text.replace(/\s+/g, " ").replaceAll("|", "\\|");
}
