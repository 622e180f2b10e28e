import { SourceMap, type SourceMapping } from "node:module";
import type { AnyNode, Comment, Node } from "acorn";
import { edited, library, parse, placed, type SourceFile } from "./syntax.ts";

export function isTypeScriptFile(file: string): boolean {
  return /\.(?:[cm]?ts|tsx)$/.test(file);
}

/** Compiles with swc, as Node.js does. Throws a `SyntaxError` whose stack has the place. */
export function compileTypeScript({ name, text }: SourceFile): string {
  const { transformSync } = library("@swc/wasm-typescript");
  // As tsc does by default, this drops the imports that are used only as types.
  const transform = { verbatimModuleSyntax: false, nativeClassProperties: true };
  const refusal = (message: string, line: number, column: number) =>
    placed(
      new SyntaxError(`${message}; if tsc accepts this, compile the TypeScript first`),
      `${name}:${line}:${column}`,
    );
  let output: ReturnType<typeof transformSync>;
  try {
    output = transformSync(text, { filename: name, mode: "transform", sourceMap: true, transform });
  } catch (error) {
    const { message, startLine, startColumn } = Object(error);
    throw refusal(message, startLine, startColumn + 1);
  }
  const map = new SourceMap(JSON.parse(output.map ?? ""));
  const originOf = ({ line, column }: Position): Position => {
    const { originalLine = 0, originalColumn = 0 } = map.findEntry(line - 1, column) as Partial<SourceMapping>;
    return { line: originalLine + 1, column: originalColumn };
  };
  try {
    return onOriginalLines({ name, text: output.code }, originOf);
  } catch (error) {
    // swc passes on what JavaScript still lacks, such as decorators.
    const [, line, column] = /:(\d+):(\d+)$/.exec(Object(error).stack) ?? [];
    const origin = originOf({ line: Number(line), column: Number(column) - 1 });
    throw refusal(Object(error).message, origin.line, origin.column + 1);
  }
}

interface Position {
  readonly line: number;
  readonly column: number;
}

/** A line break after one of these words would end the statement. */
const endsInRestrictedWord = /\b(?:return|throw|yield|async|break|continue|await|using)[\s*]*$/;

/**
 * swc prints the code anew, and Node.js applies no source map to a compiled function. So each node is moved back to
 * where it was written, which makes every stack right, also those that the code prints itself.
 */
function onOriginalLines(source: SourceFile, originOf: (position: Position) => Position): string {
  const comments: Comment[] = [];
  const options = { sourceType: "module", allowReturnOutsideFunction: true, locations: true } as const;
  const program = parse(source, { ...options, onComment: comments });
  const blanks = comments.map(({ start, end }) => ({ start, end, text: " ".repeat(end - start) }));
  const code = edited(source.text, blanks);
  let result = "";
  let [copied, line, column] = [0, 1, 0];
  const append = (text: string) => {
    const lines = text.split("\n");
    result += text;
    line += lines.length - 1;
    column = (lines.length > 1 ? 0 : column) + (lines.at(-1)?.length ?? 0);
  };
  for (const node of nodesIn(program).sort((a, b) => a.start - b.start)) {
    if (node.start < copied || node.loc == null) continue;
    const before = code.slice(copied, node.start).replace(/\s+/g, " ");
    append(before.replace(/(?<=[{(,;]) $/, ""));
    if (node.type !== "TemplateElement") {
      const origin = originOf(node.loc.start);
      if (origin.line > line && !endsInRestrictedWord.test(before)) append("\n".repeat(origin.line - line));
      if (origin.line === line) append(" ".repeat(Math.max(0, origin.column - column)));
    }
    copied = node.type === "TemplateElement" || node.type === "Literal" ? node.end : node.start;
    append(code.slice(node.start, copied));
  }
  return result + code.slice(copied);
}

function nodesIn(value: unknown, nodes: Node[] = []): Node[] {
  if (typeof value !== "object" || value === null) return nodes;
  const node = value as AnyNode;
  // The field that swc declares for a constructor's parameter has the parameter's place, further down.
  if (node.type === "PropertyDefinition" && node.value === null && node.key.type === "Identifier") return nodes;
  if (node.type !== undefined) nodes.push(node);
  for (const child of Object.values(value)) nodesIn(child, nodes);
  return nodes;
}
