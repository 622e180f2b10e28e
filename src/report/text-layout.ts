import { padCells } from "./text-table.ts";

/** The width of texts if that of the terminal is unknown. */
export const width = 100;

/**
 * The width of texts in a terminal of this width: limited in a very wide one for readability, and in a very narrow one
 * to keep tables intact.
 */
export function textWidth(terminal: number | null): number {
  return terminal === null || terminal === 0 ? width : Math.min(Math.max(terminal, 60), 140);
}

/** Labels in a column, texts wrapped beside them. */
export function aligned(rows: readonly (readonly [string, string])[], room = width): string[] {
  return rows.flatMap(([label, text]) => hanging(`  ${label.padEnd(16)}`, text, room));
}

/** A text wrapped beside a prefix. */
export function hanging(prefix: string, text: string, room: number): string[] {
  const indent = " ".repeat(prefix.length);
  return wrap(text, room - prefix.length).map((line, index) => (index === 0 ? prefix : indent) + line);
}

/** An indented table. The first column is aligned left, and the others as `rest` says. */
export function columns(rows: readonly (readonly string[])[], rest: "l" | "r" = "r"): string[] {
  return padCells("l".padEnd(rows[0]?.length ?? 0, rest), rows).map((row) => `  ${row.join("  ")}`.trimEnd());
}

/**
 * Spaces, but for those after a number ("20 s", "2 min 5 s"), before one ("> 55 s", "node 3"), in a setting to copy
 * ("start: { ids: at-start }"), or before "::", which a CI runner obeys at the start of a line.
 */
const breaks =
  /(?<!\d(?= [\p{L}%×])|(?:[>±]|`[\w.]{1,30}:|\bnodes?|\bseed)(?= \d)|\d (?:min|h|d)(?= \d)) (?!::|\{|[^{}]{0,40}\})/u;

/** The parts of a text that stay on one line. A mapping in backticks is one, since people paste it. */
function wordsOf(text: string): string[] {
  const words = [""];
  for (const [index, part] of text.split(/(`[\w.]+: \{[^`]*`)/).entries()) {
    const [first = "", ...rest] = index % 2 === 0 ? part.split(breaks) : [part];
    words.push(words.pop() + first);
    for (const word of rest) words.push(word);
  }
  return words;
}

/**
 * Broken at spaces, never between a number and its unit; a word that is longer than the line stays whole. The text's
 * own line breaks become spaces.
 */
export function wrap(text: string, room: number): string[] {
  const lines: string[] = [];
  let line = "";
  for (const word of wordsOf(text.replace(/[^\S ]+/g, " "))) {
    if (line !== "" && line.length + 1 + word.length > room) {
      lines.push(line);
      line = word;
    } else line = line === "" ? word : `${line} ${word}`;
  }
  return [...lines, line];
}

/** For a browser: a number and its unit are tied by a no-break space. */
export function withUnitsTied(text: string): string {
  return text
    .split(breaks)
    .map((word) => word.replaceAll(" ", "\u00A0"))
    .join(" ");
}

/** A cut in the middle, since names of a kind often begin or end alike. */
export function shortened(text: string, max: number): string {
  if (text.length <= max) return text;
  const end = Math.floor((max - 1) / 2);
  return `${text.slice(0, max - 1 - end).trimEnd()}…${text.slice(text.length - end).trimStart()}`;
}
