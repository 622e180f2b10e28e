import { assertDefined } from "../../../kernel/assert.ts";

// Graphviz reads several shorthands that the DOT parser does not. This rewrites them, and keeps every line in place.

/** Blanks or a comment; a quoted, HTML or plain name; an edge operator; or any other character. */
const token =
  /(\s+|(?:\/\/|#).*|\/\*[\s\S]*?(?:\*\/|$))|("(?:[^"\\]|\\[\s\S])*"?|<(?:[^<>]|<[^<>]*>)*>?|-?[\w.\x80-\uffff]+)|(-[->])|./g;

interface Token {
  text: string;
  /**
   * The token's kind: `n` for a name, `s` for "subgraph", `e` for an edge operator, else the character. Empty for
   * blanks and comments.
   */
  readonly kind: string;
}

/** Rewrites `a -- b, c`, `a, b [shape=box]`, `a -- subgraph s { b c }`, `[x=1][y=2]` and `"a" + "b"`. */
export function expandShorthands(dot: string): string {
  const all = Array.from(dot.matchAll(token), ([text, blank, name, edge]): Token => {
    if (name !== undefined) return { text, kind: /^subgraph$/i.test(name) ? "s" : "n" };
    return { text, kind: blank ? "" : edge ? "e" : text };
  });
  const tokens = all.filter(({ kind }) => kind !== "");
  const kinds = tokens.map(({ kind }) => kind).join("");
  const find = (pattern: RegExp) =>
    Array.from(kinds.matchAll(pattern), ({ 0: { length }, index }) => ({
      found: tokens.slice(index, index + length),
      isInEdge: kinds[index - 1] === "e" || kinds[index + length] === "e",
    }));

  // The parser takes comments only between statements.
  blankOut(all.filter(({ kind }) => kind === ""));
  for (const { found } of find(/n(?:\+n)+/g)) joinStrings(found);
  for (const { found } of find(/\]\[/g)) blankOut(found);
  // A list of attributes is matched only to skip its commas.
  for (const { found, isInEdge } of find(/\[[^\]]*|n(?:[,:+]n)+/g)) {
    const commas = found.filter(({ kind }) => kind === ",");
    if (found[0]?.kind === "[" || commas.length === 0) continue;
    if (isInEdge) enclose(found);
    else blankOut(commas);
  }
  // A subgraph that is opened again has its earlier nodes too, so it must keep its name.
  const opened = new Set<string>();
  for (const { found } of find(/sn?(?=\{)/g)) {
    const name = found[1]?.text.replaceAll('"', "");
    if (name === undefined || !opened.has(name)) blankOut(found);
    if (name !== undefined) opened.add(name);
  }
  return all.map(({ text }) => text).join("");
}

function blankOut(tokens: readonly Token[]): void {
  for (const one of tokens) one.text = one.text.replace(/./g, " ");
}

function enclose(tokens: readonly Token[]): void {
  const first = assertDefined(tokens[0]);
  first.text = `{${first.text}`;
  assertDefined(tokens.at(-1)).text += "}";
}

function joinStrings(tokens: readonly Token[]): void {
  const strings = tokens.filter(({ kind }) => kind === "n").map(({ text }) => text);
  if (!strings.every((text) => text.startsWith('"'))) return;
  for (const one of tokens) one.text = "";
  assertDefined(tokens[0]).text = `"${strings.map((text) => text.slice(1, -1)).join("")}"`;
}
