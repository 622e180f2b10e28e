// Changes one value of a YAML text in place. Printing a parsed document again would reformat all of it.
import { isAlias, isCollection, isMap, isPair, isSeq, Lexer, type Node, parseDocument, stringify } from "yaml";
import type { FieldPath } from "../../scenario/written.ts";

/** The text with `value` at `path`, whose missing parents are added. */
export function withValueAt(text: string, path: FieldPath, value: unknown): string {
  const document = parseDocument(text);
  const [parentPath, key] = [path.slice(0, -1), path.at(-1) as string | number];
  const parent = document.getIn(parentPath, true);
  const entry = typeof key === "number" ? [value] : { [key]: value };
  if (isAlias(parent)) return withValueAt(withValueAt(text, parentPath, parent.toJS(document)), path, value);
  if (!isCollection(parent)) return withValueAt(text, parentPath, entry);
  const item = isMap(parent) ? parent.items.find((pair) => `${pair.key}` === key) : parent.items[Number(key)];
  if (item !== undefined) {
    const [from, to] = spanOf(text, isPair(item) ? (item.value ?? item) : item);
    // After a key, anything but a value on the same line is rewritten from the colon on.
    if (!isPair(item) || (item.value && from < to && !text.slice(spanOf(text, item.key)[1], from).includes("\n")))
      return spliced(text, from, to, inLine(value));
    return spliced(text, spanOf(text, item.key)[1], to, `: ${inLine(value)}`);
  }
  const [start, end] = spanOf(text, parent);
  const added = inLine(entry).slice(2, -2);
  if (parent.flow) {
    const last = parent.items.at(-1);
    const at = last ? spanOf(text, last)[1] : start + 1;
    return spliced(text, at, at, last ? `, ${added}` : ` ${added} `);
  }
  const indent = " ".repeat(start - lineStart(text, start));
  // A new list has a line for each item.
  const block = Array.isArray(value) ? [`${key}:`, ...value.map((item) => `  - ${inLine(item)}`)] : [added];
  const lines = (isSeq(parent) ? [`- ${added}`] : block).map((line) => `\n${indent}${line}`);
  return spliced(text, lineEnd(text, end), lineEnd(text, end), lines.join(""));
}

/** The text without what is at `path`, and without the parents that this leaves empty. */
export function withoutValueAt(text: string, path: FieldPath): string {
  const [parentPath, key] = [path.slice(0, -1), path.at(-1)];
  const parent = parseDocument(text).getIn(parentPath, true);
  if (!isCollection(parent)) return text;
  const index = isMap(parent) ? parent.items.findIndex((pair) => `${pair.key}` === key) : Number(key);
  const spans = parent.items.map((item) => spanOf(text, item));
  const [before, own, after] = [index - 1, index, index + 1].map((at) => spans[at]);
  if (!own) return text;
  if (!before && !after) return path.length > 1 ? withoutValueAt(text, parentPath) : text;
  if (parent.flow && after) return spliced(text, own[0], after[0], "");
  if (parent.flow && before) return spliced(text, before[1], own[1], "");
  const start = isSeq(parent) ? text.lastIndexOf("-", own[0] - 1) : own[0];
  return spliced(text, lineStart(text, start), lineEnd(text, own[1]) + 1, "");
}

/** Where a node or a pair begins and ends, without the blanks and comments after it. */
function spanOf(text: string, item: unknown): [from: number, to: number] {
  if (isPair(item)) return [spanOf(text, item.key)[0], spanOf(text, item.value ?? item.key)[1]];
  const [from = 0, to = 0] = (item as Node).range ?? [];
  if (isCollection(item) && !item.flow) return [from, spanOf(text, item.items.at(-1))[1]];
  return [from, text.slice(0, to).trimEnd().length];
}

/** Comments in the replaced part move to lines of their own above it. */
function spliced(text: string, from: number, to: number, insert: string): string {
  const line = lineStart(text, from);
  const indent = /^ */.exec(text.slice(line))?.[0];
  const comments = [...new Lexer().lex(text.slice(from, to))].filter((token) => token.startsWith("#"));
  const above = comments.map((comment) => `${indent}${comment}\n`).join("");
  return text.slice(0, line) + above + text.slice(line, from) + insert + text.slice(to);
}

/** Printed within a list, so that a text with a comma gets its quotes. */
function inLine(value: unknown): string {
  return stringify([value], { collectionStyle: "flow", lineWidth: 0 }).slice(2, -3);
}

const lineStart = (text: string, at: number): number => text.slice(0, at).lastIndexOf("\n") + 1;
const lineEnd = (text: string, at: number): number => `${text}\n`.indexOf("\n", at);
