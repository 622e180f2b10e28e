type Rows = readonly (readonly string[])[];

/** Pads each cell to the width of its column. `align` has one letter per column, `l` or `r`. */
export function padCells(align: string, rows: Rows, minWidth = 0): string[][] {
  const widths = [...align].map((_, column) =>
    rows.reduce((most, row) => Math.max(most, row[column]?.length ?? 0), minWidth),
  );
  return rows.map((row) =>
    widths.map((width, column) => {
      const cell = row[column] ?? "";
      return align[column] === "r" ? cell.padStart(width) : cell.padEnd(width);
    }),
  );
}

/** The lines of a plain-text table. `align` has one letter per column, `l` or `r`. Empty columns are left out. */
export function alignedTable(align: string, cells: Rows): string[] {
  const rows = cells.map((row) => row.map((cell) => cell.replace(/[^\S ]+/g, " ")));
  return padCells(align, rows).map((row) =>
    row
      .filter((cell) => cell !== "")
      .join("  ")
      .trimEnd(),
  );
}

export function transposed<Cell>(rows: readonly (readonly Cell[])[]): Cell[][] {
  return (rows[0] ?? []).map((_, column) => rows.flatMap((row) => row.slice(column, column + 1)));
}

/** Columns that do not fit into `width` continue below, again beside the first, which is aligned as `first` says. */
export function foldedTable(rows: Rows, width: number, first: "l" | "r" = "l"): string[] {
  const columns = rows[0]?.length ?? 0;
  const part = (from: number, to: number) =>
    alignedTable(
      first + "r".repeat(to - from),
      rows.map((cells) => [cells[0] ?? "", ...cells.slice(from, to)]),
    );
  const lines: string[] = [];
  for (let from = 1, to = 2; from < columns; from = to++) {
    while (to < columns && part(from, to + 1).every(({ length }) => length <= width)) to++;
    lines.push(...(from === 1 ? [] : [""]), ...part(from, to));
  }
  return lines;
}
