import { type Document, isAlias, isMap, isScalar, isSeq, LineCounter, parseAllDocuments, visit } from "yaml";
import { ConfigurationError, type ConfigurationText } from "../../configuration.ts";
import type { ConfigurationEntry } from "./entry.ts";
import { dskitBlock } from "./recognise.ts";

export interface YamlBlock {
  readonly line: number;
  readonly entries: readonly ConfigurationEntry[];
}

const maxDepth = 8;

/**
 * The `memberlist:` blocks of a file at any depth, as in Helm values, and in files inside it, as in a ConfigMap.
 * `above` lines precede the text.
 */
export function memberlistBlocks({ name: file, text }: ConfigurationText, above = 0): YamlBlock[] {
  const lineCounter = new LineCounter();
  const lineAt = (offset = 0) => above + lineCounter.linePos(offset).line;
  const blocks: YamlBlock[] = [];
  for (const document of parseAllDocuments(text.replace(/\r(?!\n)/g, "\n"), { lineCounter, prettyErrors: false })) {
    const [error] = document.errors;
    if (error !== undefined) {
      const hint = text.includes("{{") ? "; if this is a template, render it first" : "";
      throw new ConfigurationError({ file, line: lineAt(error.pos[0]) }, `not YAML: ${error.message}${hint}`);
    }
    visit(document, {
      Pair(_, { key, value }) {
        if (!isScalar(key)) return;
        const line = lineAt(key.range?.[0]);
        if (key.value === "memberlist" || key.value === "memberlistConfig")
          blocks.push({ line, entries: entriesOf(value, { file, line, name: "memberlist" }, { document, lineAt }, 0) });
        else if (isScalar(value) && typeof value.value === "string" && dskitBlock.test(value.value))
          blocks.push(...memberlistBlocks({ name: file, text: value.value }, line));
      },
    });
  }
  return blocks;
}

function entriesOf(
  given: unknown,
  place: Omit<ConfigurationEntry, "value">,
  source: { readonly document: Document; readonly lineAt: (offset?: number) => number },
  depth: number,
): ConfigurationEntry[] {
  const node = isAlias(given) ? given.resolve(source.document) : given;
  if (isScalar(node)) return node.value === null ? [] : [{ ...place, value: node.source ?? String(node.value) }];
  if (!isMap(node) || depth > maxDepth) return [{ ...place, value: null }];
  const merged: ConfigurationEntry[] = [];
  const own: ConfigurationEntry[] = [];
  for (const { key, value } of node.items) {
    // A template's `{{ … }}` parses as a mapping whose key is a mapping.
    if (!isScalar(key)) return [{ ...place, value: "{{ … }}" }];
    const inner = { file: place.file, line: source.lineAt(key.range?.[0]), name: `${place.name}.${key.source}` };
    if (key.source !== "<<") own.push(...entriesOf(value, inner, source, depth + 1));
    else
      for (const base of isSeq(value) ? value.items.toReversed() : [value])
        merged.push(...entriesOf(base, place, source, depth + 1));
  }
  return [...merged, ...own];
}
