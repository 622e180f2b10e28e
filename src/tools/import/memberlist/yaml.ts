import {
  type Document,
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  LineCounter,
  type Pair,
  parseAllDocuments,
  visit,
} from "yaml";
import { ConfigurationError, type ConfigurationText } from "./configuration.ts";
import { type ConfigEntry, entryAt } from "./entry.ts";

export interface YamlEntry extends ConfigEntry {
  /** A literal block, whose lines are lines of the file. */
  readonly isBlock?: boolean;
  /** Set on the stand-in for a block whose key is written again: the line of the one that replaces it. */
  readonly replacedAt?: number;
}

// Aliases can multiply a small file, or refer to themselves.
const maxNodes = 500_000;
const maxDepth = 100;

/** `${VAR}` and `{{ … }}` are filled in before the real program parses, and their braces would break the syntax. */
const placeholder = /\$\{[^{}\n"\\]{1,200}\}|\{\{ … \}\}/g;
const hiddenPlaceholder = /\uE000(\d+)\uE000/g;

/** The entries of each document of a file in YAML or JSON. */
export function yamlDocuments({ name: file, text }: ConfigurationText): YamlEntry[][] {
  const hidden: string[] = [];
  const plain = text.replace(placeholder, (found) => `\uE000${hidden.push(found) - 1}\uE000`);
  const lineCounter = new LineCounter();
  const source: YamlSource = {
    file,
    lineAt: (offset = 0) => lineCounter.linePos(offset).line,
    restore: (value) => value.replace(hiddenPlaceholder, (found, index) => hidden[Number(index)] ?? found),
    nodesLeft: maxNodes,
  };
  // The parser's check for duplicate keys takes quadratic time. The later one wins, and the earlier one is listed.
  return parseAllDocuments(plain, { lineCounter, prettyErrors: false, uniqueKeys: false }).map((document) => {
    const [error] = document.errors;
    if (error === undefined) return entriesOf(document, source);
    const hint = text.includes("{{") ? "; if this is a template, render it first" : "";
    // After a colon, the parser quotes the file, which may hold secrets.
    const problem = error.message.replace(/(?<=\w): .*/s, "");
    throw new ConfigurationError(
      { file, line: source.lineAt(error.pos[0]) },
      `not ${file.endsWith(".json") ? "JSON" : "YAML"}: ${problem}${hint}`,
    );
  });
}

interface YamlSource {
  readonly file: string;
  readonly lineAt: (offset?: number) => number;
  readonly restore: (value: string) => string;
  nodesLeft: number;
}

function entriesOf(document: Document, source: YamlSource): YamlEntry[] {
  const { file, lineAt, restore } = source;
  const entries: YamlEntry[] = [];
  const aliases = new Map<unknown, unknown>();
  const anchors = new Map<string, unknown>();
  visit(document, {
    Node: (_, node) => {
      if (isAlias(node)) aliases.set(node, anchors.get(node.source));
      else if (node.anchor) anchors.set(node.anchor, node);
    },
  });
  add(document.contents, [], 1, 0);
  return entries;

  function add(given: unknown, path: readonly string[], line: number, depth: number): void {
    const place = { file, line };
    if (depth > maxDepth || --source.nodesLeft < 0)
      throw new ConfigurationError(place, "too many settings, or nested too deeply");
    const node = isAlias(given) ? aliases.get(given) : given;
    if (node === undefined) throw new ConfigurationError(place, "not YAML: an alias has no anchor");
    if (isScalar(node) && node.value !== null) {
      const entry = entryAt(place, path, restore(node.source ?? String(node.value)));
      entries.push({ ...entry, isBlock: node.type === "BLOCK_LITERAL" });
    } else if (isSeq(node) && node.items.length > 0) {
      for (const [index, item] of node.items.entries())
        add(item, [...path, String(index)], isNode(item) ? lineAt(item.range?.[0]) : line, depth + 1);
    } else if (isMap(node) && node.items.length > 0) {
      addPairs(node.items, path, line, depth + 1);
    } else {
      entries.push(entryAt(place, path, null));
    }
  }

  function addPairs(pairs: readonly Pair[], path: readonly string[], line: number, depth: number): void {
    const isMerge = ({ key }: Pair) => isScalar(key) && key.source === "<<";
    const lastKeys = new Map(pairs.flatMap(({ key }) => (isScalar(key) ? [[key.source, key] as const] : [])));
    const start = entries.length;
    for (const { value } of pairs.filter(isMerge))
      for (const base of isSeq(value) ? value.items.toReversed() : [value]) add(base, path, line, depth);
    // A mapping's own key replaces a merged one as a whole.
    for (const merged of entries.splice(start)) if (!lastKeys.has(merged.path[path.length])) entries.push(merged);
    for (const { key, value } of pairs.filter((pair) => !isMerge(pair))) {
      if (!isScalar(key)) {
        // A template's `{{ … }}` parses as a mapping whose key is a mapping.
        entries.push(entryAt({ file, line }, path, "{{ … }}"));
        continue;
      }
      const inner = [...path, restore(String(key.source))];
      const place = { file, line: lineAt(key.range?.[0]) };
      const last = lastKeys.get(key.source) ?? key;
      if (last === key || !isMap(value)) add(value, inner, place.line, depth);
      else entries.push({ ...entryAt(place, inner, null), replacedAt: lineAt(last.range?.[0]) });
    }
  }
}
