import { columns } from "../text-layout.ts";

/** `columns` aligns all but the first column right, which suits numbers alone. */
export function leftAligned(rows: readonly (readonly string[])[]): string[] {
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map((row) => row[column]?.length ?? 0)));
  return columns(
    rows.map((row) => [
      row
        .map((cell, column) => cell.padEnd(widths[column] ?? 0))
        .join("  ")
        .trimEnd(),
    ]),
  );
}
