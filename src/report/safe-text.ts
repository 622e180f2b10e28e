import { unicodeEscapes } from "../kernel/json.ts";

/**
 * Text from outside (keys, names, messages, values of scenario files and reports) may hold characters that steer a
 * terminal, turn the reading direction or hide. Every output format uses these functions; its own quoting (HTML, XML,
 * Markdown, CSV) comes on top.
 */

/**
 * Control characters, lone surrogates, direction marks, invisible spaces and separators, and what XML forbids; not tab
 * and newline.
 */
const invisible =
  /(?![\n\t])[\p{Cc}\p{Cs}\u00AD\u061C\u200B\u200E\u200F\u2028-\u202E\u2060-\u2069\uFEFF\uFFFE\uFFFF]/gu;

/** Replaces invisible characters by their code, such as `\u001b` for escape. Lines stay lines. */
export function visibleText(text: string): string {
  return text.replace(invisible, unicodeEscapes);
}

/**
 * Like `visibleText`, but on one line of at most `maxLength` characters. Longer text loses its middle, since the ends
 * say most.
 */
export function visibleLine(text: string, maxLength = Number.POSITIVE_INFINITY): string {
  const line = visibleText(text.replace(/\s+/g, " "));
  if (line.length <= maxLength) return line;
  const half = Math.floor((maxLength - 3) / 2);
  return `${line.slice(0, half).trimEnd()} … ${line.slice(-half).trimStart()}`;
}

/** A cell of a CSV file (RFC 4180). Spreadsheets run what begins like a formula, unless an apostrophe precedes it. */
export function csvCell(text: string): string {
  const visible = visibleText(text);
  const safe = /^[=+\-@\t\r]/.test(text) && !isNumber(text) ? `'${visible}` : visible;
  return /[",\r\n]/.test(safe) ? `"${safe.replaceAll('"', '""')}"` : safe;
}

function isNumber(text: string): boolean {
  return text !== "" && Number.isFinite(Number(text));
}

/**
 * What every command's standard output passes through. It disarms control characters and the commands of CI runners:
 * GitHub obeys `::error::` at the start of a line and `##[error]` anywhere, Azure `##vso[`. The escapes keep their
 * meaning in JSON and in quoted YAML.
 */
export function inertOutput(text: string): string {
  return text
    .replace(/[^\P{Cc}\n\t]/gu, unicodeEscapes)
    .replace(/^([^\S\n\r\u2028\u2029]*):(?=:)/gm, (_, indent: string) => indent + unicodeEscapes(":"))
    .replace(/#(?=#(?:vso)?\[)/gi, unicodeEscapes);
}
