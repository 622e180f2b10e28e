import { type Document, isScalar, visit, type YAMLError } from "yaml";
import { oddSpace, oddSpaceIn } from "./spelling.ts";
import { show } from "./written.ts";

/** Rewords an error of the parser, and moves its position from the symptom to the cause. */
export function yamlProblem(
  error: YAMLError,
  text: string,
  { maxDepth, mayQuote }: { readonly maxDepth: number; readonly mayQuote: boolean },
): { readonly offset: number; readonly problem: string } {
  const [offset] = error.pos;
  const at = (problem: string, cause = offset) => ({ offset: cause, problem });
  const { code, message } = error;
  if (/end with a [\]}]|closing [\]}]/i.test(message)) {
    const open = unclosedBracket(text);
    if (open !== null) return at(`the bracket ${show(text.charAt(open))} is not closed`, open);
  }
  if (/closing ["']/i.test(message)) return at("a quotation mark is not closed", unclosedQuote(text) ?? offset);
  if (/followed by map values/i.test(message))
    return at('expected a key and its value, such as "seed: 1", with a space after the colon');
  const template = mayQuote ? unquotedTemplate(text, offset) : null;
  if (template !== null) return at(`inside brackets, ${show(template.text)} needs quotation marks`, template.offset);
  switch (code) {
    case "MULTIPLE_DOCS":
      return at("expected one YAML document, found a second");
    case "RESOURCE_EXHAUSTION":
      return at(`nested more than ${maxDepth} deep`);
    case "TAB_AS_INDENT":
      return at("indented with a tab; YAML takes spaces");
    case "BAD_INDENT":
      return at("indented differently from the lines that it belongs to");
    case "BLOCK_AS_IMPLICIT_KEY": {
      // An indented line continues the value above it, so the parser finds the second colon there.
      const [toNextLine] = /^(?:[^\n:]|:(?!\s))*\n\s+/.exec(text.slice(offset, offset + 1000)) ?? [];
      if (toNextLine !== undefined)
        return at("indented below a key that already has a value", offset + toNextLine.length);
      return at(
        'a second ": " in one line; put text that has a colon in quotation marks, and a nested key on a line of its own',
      );
    }
    case "MULTILINE_IMPLICIT_KEY":
      return at("a key that goes over several lines; is there a colon missing?");
    case "BAD_SCALAR_START":
      return at(`text that begins with ${show(text.charAt(offset))} needs quotation marks`);
    case "BAD_DQ_ESCAPE":
      return at("there is no such escape between double quotation marks; single ones take a backslash as it is");
    default: {
      if (!mayQuote) return at("not valid YAML");
      const words = `${message.charAt(0).toLowerCase()}${message.slice(1)}`;
      return at(code === "TAG_RESOLVE_FAILED" ? `${words}; a scenario has no tags` : `not valid YAML: ${words}`);
    }
  }
}

/** A key such as `load:{node}` in a flow mapping, on the line of `offset`. YAML takes its braces for another mapping. */
function unquotedTemplate(text: string, offset: number): { readonly text: string; readonly offset: number } | null {
  const start = text.lastIndexOf("\n", offset) + 1;
  const found = /^(.*?[{,] *key: +)((?:[\w:/.-]*\{\w+\})+[\w:/.-]*)/.exec(text.slice(start, start + 1000));
  const [, before = "", key] = found ?? [];
  return key === undefined ? null : { text: key, offset: start + before.length };
}

/** Quotation marks begin a text only where a value can begin; one without an end goes on to that of the file. */
const bracketsAndQuotes = /(?<![^\s[{,:])"(?:\\[\s\S]|[^"\\])*(?:"|$)|(?<![^\s[{,:])'[^']*(?:'|$)|(?<!\S)#.*|[[\]{}]/g;

/** The offset of an unterminated string. */
function unclosedQuote(text: string): number | null {
  for (const { 0: token, index } of text.matchAll(bracketsAndQuotes)) {
    const isQuoted = token.startsWith('"') || token.startsWith("'");
    if (isQuoted && (token.length === 1 || !token.endsWith(token.charAt(0)))) return index;
  }
  return null;
}

/** Where the innermost bracket stands that has no end; null when all have one. */
function unclosedBracket(text: string): number | null {
  const open: number[] = [];
  for (const { 0: token, index } of text.matchAll(bracketsAndQuotes)) {
    if (token === "[" || token === "{") open.push(index);
    else if (token === "]" || token === "}") open.pop();
  }
  return open.at(-1) ?? null;
}

/**
 * The first tab that indents, or odd space that stands where YAML needs a plain one. The parser's own errors name their
 * consequences, often in another line. Tabs count only in a document with errors: within brackets they are allowed.
 */
export function misplacedSpace(
  text: string,
  document: Document,
): { readonly offset: number; readonly problem: string } | null {
  const odd = `^ *(?:- +)*(?:[\\w.-]+:|-)?[${oddSpace}]`;
  const pattern = new RegExp(document.errors.length > 0 ? `${odd}|^ *\\t(?=[ \\t]*[^\\s#])` : odd, "gm");
  const found = [...text.matchAll(pattern)].map((match) => match.index + match[0].length - 1);
  if (found.length === 0) return null;
  const literal = literalRanges(document);
  const offset = found.slice(0, 10_000).find((at) => !literal.some(([from, to]) => from < at && at < to));
  if (offset === undefined) return null;
  const name = oddSpaceIn(text.charAt(offset));
  const problem =
    name === null
      ? "indented with a tab; YAML takes spaces"
      : `${name}, as in text copied from a web page; YAML takes plain spaces`;
  return { offset, problem };
}

/** Where the texts stand that are in quotation marks or blocks. */
function literalRanges(document: Document): (readonly [number, number])[] {
  const ranges: (readonly [number, number])[] = [];
  visit(document, (_, node) => {
    if (isScalar(node) && node.type !== "PLAIN" && node.range) ranges.push([node.range[0], node.range[1]]);
  });
  return ranges;
}
