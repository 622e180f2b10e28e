import { isFigure } from "./cell-kinds.ts";
import { commentsAbove, isComment, isDecoration, linesOf, sampleSize, separatorLine } from "./rows.ts";
import { cellsOf, type Separator, separators } from "./split-line.ts";

type Cells = readonly string[];

/**
 * The separator that the file states; or else the one that reveals a header, as `rate` judges its cells; or else the one
 * that splits the first lines most evenly.
 */
export function separatorOf(text: string, rate: (cells: Cells) => number): Separator {
  const sample: string[] = [];
  for (const { text: line } of linesOf(text)) {
    const stated = separatorLine.exec(line)?.[1];
    if (stated !== undefined) return stated as Separator;
    if (!isDecoration(line) && !isComment(line) && sample.push(line) === sampleSize) break;
  }
  const comments = commentsAbove(text).slice(-1);
  const split = (separator: Separator) => sample.map((line) => cellsOf(line, separator));
  const rated = separators.map((separator) => {
    const rows = split(separator);
    const isSpace = separator.startsWith(" ");
    const headers = [...comments.map((line) => cellsOf(line.text, separator)), ...rows].map((cells, index, all) => {
      // A title has words between spaces too, and "ms,note" as one cell is the name of a column too.
      const fits = !isSpace || all.slice(index + 1).every(({ length }) => length > 1 && length <= cells.length + 1);
      return fits ? rate(cells) * (cells.length > 1 && !isSpace ? 1.1 : 1) : 0;
    });
    const isInCells =
      (separator === "," && hasCommasInCells(rows, split(" "))) || (separator === "  " && !isAligned(rows));
    // Spaces also stand in titles and names, so they have to split clearly more than any other separator.
    const weight = separator === " " ? 0.5 : separator === "  " ? 0.75 : 1;
    const header = Math.max(0, ...headers);
    // Below a header of one cell, a comma is a decimal mark.
    return { separator, header, evenness: isInCells || (header > 0 && !isSpace) ? 0 : weight * evenness(rows) };
  });
  const [best] = rated.sort((a, b) => b.header - a.header || b.evenness - a.evenness);
  return best !== undefined && best.header + best.evenness > 0 ? best.separator : ",";
}

/** Counts the rows that are split, those of them with a number, and those of the most common width. */
function evenness(rows: readonly Cells[]): number {
  // KONECT mixes spaces and tabs.
  const split = rows.filter((cells) => cells.length > 1 && !/^\d+\s+\d/.test(cells[0] ?? ""));
  const alike = split.map(({ length }) => split.filter((other) => other.length === length).length);
  return split.length + split.filter((cells) => cells.some(isFigure)).length + Math.max(0, ...alike);
}

/** Between spaces, commas may be decimal marks (`a b 30,5`) or part of names (`Austin,TX Boston,MA 10`). */
function hasCommasInCells(atCommas: readonly Cells[], atSpaces: readonly Cells[]): boolean {
  const rows = atSpaces.filter((cells) => cells.join("").includes(","));
  if (!rows.every((cells) => cells.length > 2 && cells.slice(2).every(isFigure))) return false;
  if (rows.flat().every((cell) => !cell.includes(",") || isFigure(cell))) return true;
  // "Core Switch,Rack 1" has the same form.
  return !atCommas.flat().some(isFigure) && atCommas.some(({ length }) => length > 2);
}

/** Whether wider gaps set off columns of names or dates that have a space of their own. */
function isAligned(rows: readonly Cells[]): boolean {
  const data = rows.filter((cells) => cells.some(isFigure));
  const hasSpace = (cell: string) => /\p{L}[^\s\p{L}]* \p{L}|-\d\d \d\d:/u.test(cell);
  return (
    data.every(({ length }) => length > 2 && length === data[0]?.length) &&
    rows.some((cells) => cells.length > 2 && cells.some(hasSpace))
  );
}

/**
 * Puts tabs between columns that end where their headings do, if some cell has a space of its own. pandas prints a
 * frame without its index that way, with as little as one space between columns. Other text stays as it is.
 */
export function withTabs(text: string): string {
  const header = /^.*/.exec(text)?.[0] ?? "";
  if (/[\t,;|#"]/.test(header)) return text;
  const gaps = Array.from(header.matchAll(/(?<=\S) (?= *\S)/g), ({ index }) => index);
  const lines = text.trimEnd().split(/\r?\n/);
  const isAligned = (line: string) =>
    line.length === header.length && gaps.every((at) => /^\S $/.test(line.slice(at - 1, at + 1)));
  if (gaps.length === 0 || !lines.every(isAligned)) return text;
  const isGap = new Set(gaps);
  const cut = lines.map((line) => line.replace(/ /g, (space, at) => (isGap.has(at) ? "\t" : space))).join("\n");
  // Two spaces within a cell set off an index, which has no heading.
  return /\p{L} \p{L}/u.test(cut) && !/\S {2,}\S/.test(cut) ? cut : text;
}
