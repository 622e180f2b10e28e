import { cellText, type TableRow } from "./rows.ts";

/** Whether a row has nothing but the units of the columns: `-,-,ms` or `,,[µs]`. */
export function isUnitRow({ fields }: TableRow): boolean {
  return fields.every(({ text }) => unitCell.test(text));
}

const unitCell =
  /^[([]?(?:|[-–—#%]|units?|(?:[nuµμm]|nano|micro|milli)?s(?:ec(?:ond)?s?)?|min|h|(?:[kmg]i?)?b(?:ytes?)?|[kmg]?(?:bps|bit\/s)|km)[)\]]?$/iu;

/** Names of rows and columns that sum up the others. */
export const summaryWord = /^(?:avg|average|mean|median|min|minimum|max|maximum|sum|(?:grand |sub)?totals?):?$/i;

/** Whether a row is the total of those above it, which leaves cells empty, or a note below the table. */
export function isFooter({ fields }: TableRow): boolean {
  const filled = fields.filter(({ text }) => text !== "");
  const [first = ""] = filled.map(({ text }) => text);
  if (filled.length === 1 && /^(?:\*|(?:sources?|notes?|generated|exported|updated|time)\b.*[: ])/i.test(first))
    return true;
  return (
    summaryWord.test(first) && filled.slice(1).every(({ text }) => /^[-+.\d]/.test(text) || summaryWord.test(text))
  );
}

/** Files that were put together repeat their header. */
export function repeats(header: TableRow, row: TableRow): boolean {
  return header.fields.every(({ text }, index) => text === cellText(row, index));
}
