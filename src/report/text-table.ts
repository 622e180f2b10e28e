/** Lines of cells in columns. `align`: one letter a column, `l` or `r`. A column without any text takes no room. */
export function alignedTable(align: string, cells: readonly (readonly string[])[]): string[] {
  const rows = cells.map((row) => row.map((cell) => cell.replace(/[^\S ]+/g, " ")));
  const widths = [...align].map((_, column) => rows.reduce((most, row) => Math.max(most, row[column]?.length ?? 0), 0));
  return rows.map((row) =>
    widths
      .flatMap((width, column) => {
        const cell = row[column] ?? "";
        return width === 0 ? [] : [align[column] === "r" ? cell.padStart(width) : cell.padEnd(width)];
      })
      .join("  ")
      .trimEnd(),
  );
}
