import { refuseBinary } from "../document.ts";
import { isMapping } from "../fields.ts";
import type { NamedFile } from "../named-file.ts";
import { positionInText, ScenarioError } from "../scenario-error.ts";
import { isWholeNumber } from "./cell-kinds.ts";

/** Empties the lines of comments and code fences, so that the others keep their numbers. */
export function withoutComments(text: string): string {
  return text.replace(/^[ \t]*(?:\/\/|#|```).*/gm, "");
}

/** Also JSON Lines, and the `NaN` that Python writes. The parser's message is left out, since it quotes the file. */
export function parseJson({ file, text: written }: NamedFile): unknown {
  const text = withoutComments(written).replace(/([:,[]\s*)(?:NaN|Infinity)(?=\s*[,\]}])/g, "$1null");
  const lines = text
    .split(/[\r\n]/)
    .map((line) => line.trim())
    .filter(Boolean);
  const hasLines = lines.length > 1 && lines.every((line) => line.startsWith("{") && line.endsWith("}"));
  try {
    return JSON.parse(hasLines ? `[${lines.join()}]` : text);
  } catch (error) {
    refuseBinary(text, (line, column) => ({ file, line, column }));
    const at = hasLines ? undefined : /position (\d+)/.exec(String(error))?.[1];
    const place = at === undefined ? { file, line: 0, column: 0 } : positionInText(file, text, Number(at));
    throw new ScenarioError(place, "not valid JSON");
  }
}

/**
 * The rows of a data frame in any of pandas' orients, if `isHeader` knows its columns or its rows are numbered. Other
 * values stay as they are.
 */
export function asRecords(value: unknown, isHeader: (columns: readonly string[]) => boolean): unknown {
  if (!isMapping(value)) return value;
  const { columns, data, schema } = Object(value);
  const [keys, items] = [Object.keys(value), Object.values(value).map(Object)];
  if (Array.isArray(data) && Array.isArray(columns) && isHeader(columns.map(String)))
    return data.map((row) => Object.fromEntries(columns.map((name, index) => [name, row?.[index]])));
  if (Array.isArray(data) && isMapping(schema) && isHeader(Object.keys(Object(data[0])))) return data;
  if (Object.values(value).some((item) => typeof item !== "object")) return value;
  const [first = {}] = items;
  const isFlat = Object.values(first).every((cell) => cell === null || typeof cell !== "object");
  const inner = Object.keys(first);
  if (!isFlat || inner.length === 0) return value;
  const names = inner.join();
  const areAlike = items.every((item) => isMapping(item) && Object.keys(item).join() === names);
  // Row numbers show a frame too, but on both levels they are those of a matrix.
  const isFrame = (rows: string[], columns: string[]) =>
    isHeader(columns) || (areAlike && rows.every((row, index) => row === `${index}`) && !columns.some(isWholeNumber));
  if (keys.every(isWholeNumber) && isFrame(keys, inner)) return items;
  // Sites may be called like columns, but then they are keys on both levels.
  if (!isFrame(inner, keys) || keys.some((key) => key in first)) return value;
  return inner.map((row) => Object.fromEntries(keys.map((name, index) => [name, items[index][row]])));
}
