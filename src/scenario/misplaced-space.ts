import { type Document, isScalar, visit } from "yaml";
import { oddSpace, oddSpaceIn } from "./spelling.ts";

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
