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
