import { CST, isAlias, isMap, isNode, isScalar, isSeq, Lexer, LineCounter, type Node, parseDocument } from "yaml";
import { formatCount } from "../kernel/units.ts";
import { ScenarioError, type SourcePosition } from "./scenario-error.ts";
import { type Entry, show, type Written } from "./written.ts";
import { misplacedSpace, yamlProblem } from "./yaml-problems.ts";

/**
 * Reads one YAML document, keeping the place of every value. `placeAt` turns a line and column of `written` into a
 * place. Returns undefined for a text that holds no value. Throws `ScenarioError`, which has no word of the text unless
 * `mayQuote`.
 */
export function readDocument(
  written: string,
  placeAt: (line: number, column: number) => SourcePosition,
  mayQuote = true,
): Written | undefined {
  // The parser does not take a carriage return alone for the end of a line.
  const text = written.replace(/\r(?!\n)/g, "\n");
  const lines = new LineCounter();
  const at = (offset: number): SourcePosition => {
    const { line, col } = lines.linePos(offset);
    return placeAt(Math.max(1, line), Math.max(1, col));
  };
  if (text.length > maxLength) {
    throw new ScenarioError(placeAt(1, 1), `larger than ${maxLength / 1024 / 1024} MiB; ${moveHint}`);
  }
  refuseBinary(text, placeAt);
  if (hasTooManyNodes(text))
    throw new ScenarioError(placeAt(1, 1), `more than ${formatCount(maxNodes)} keys and values; ${moveHint}`);
  // Duplicate keys are found below, where the key and both its places are at hand.
  const options = { lineCounter: lines, prettyErrors: false, uniqueKeys: false } as const;
  if (text.startsWith("```"))
    throw new ScenarioError(placeAt(1, 1), "a code fence of Markdown; remove it here and at the end");
  const document = parseDocument(text, options);
  const space = misplacedSpace(text, document);
  const [problem] = [...document.errors, ...document.warnings].sort((a, b) => a.pos[0] - b.pos[0]);
  // A mistake far above is another one, and is reported first.
  if (space !== null && (problem === undefined || at(space.offset).line <= at(problem.pos[1]).line + 2)) {
    throw new ScenarioError(at(space.offset), space.problem);
  }
  if (problem !== undefined) {
    const { offset, problem: words } = yamlProblem(problem, text, { maxDepth, mayQuote });
    throw new ScenarioError(at(offset), words);
  }
  return document.contents === null ? undefined : new Reader(at, mayQuote).read(document.contents, 0);
}

/** Characters: some 150,000 publications. */
const maxLength = 8 * 1024 * 1024;
/**
 * Keys and values, each of which takes a kilobyte of memory until it is checked. 8 MiB of publications have 1.4
 * million; of the shortest values there could be three times as many.
 */
const maxNodes = 1_800_000;
/** No mapping has nearly as many keys, and for each unknown one the nearest name is looked up. */
const maxKeys = 2000;
const moveHint = "put recordings, join lists and latencies into CSV files";

/** Nothing here needs to nest deeper, and a limit keeps recursion off the end of the stack. */
const maxDepth = 50;
/** Aliases may repeat a few groups; aliases of aliases of aliases grow without bound. */
const maxAliasedValues = 1000;

/** Counts with the lexer, which keeps nothing in memory. */
function hasTooManyNodes(text: string): boolean {
  if (text.length <= maxNodes) return false;
  let nodes = 0;
  for (const lexeme of new Lexer().lex(text)) {
    if (nodeStarts.has(CST.tokenType(lexeme)) && ++nodes > maxNodes) return true;
  }
  return false;
}

const nodeStarts = new Set<string | null>([
  ...["scalar", "single-quoted-scalar", "double-quoted-scalar", "alias"],
  ...["flow-map-start", "flow-seq-start", "seq-item-ind"],
]);

class Reader {
  /** The last node with each anchor so far. The library would search the whole document for each alias. */
  readonly #anchors = new Map<string, Node>();
  readonly #targets = new Map<Node, Node | undefined>();
  readonly #at: (offset: number) => SourcePosition;
  readonly #mayQuote: boolean;
  #aliasedValues = 0;
  #aliasesOpen = 0;

  constructor(at: (offset: number) => SourcePosition, mayQuote: boolean) {
    this.#at = at;
    this.#mayQuote = mayQuote;
  }

  read(node: unknown, depth: number): Written {
    const place = this.#placeOf(node);
    if (depth > maxDepth) throw new ScenarioError(place, `nested more than ${maxDepth} deep`);
    if (this.#aliasesOpen > 0 && ++this.#aliasedValues > maxAliasedValues) {
      throw new ScenarioError(place, `aliases stand for more than ${maxAliasedValues} values`);
    }
    if (isAlias(node)) {
      const target = this.#targets.getOrInsert(node, this.#anchors.get(node.source));
      return this.#aliased(node.source, target, place, depth);
    }
    this.#noteAnchor(node);
    if (isScalar(node)) return { kind: "scalar", place, value: this.#scalar(node.value, place) };
    if (isSeq(node)) return { kind: "list", place, items: node.items.map((item) => this.read(item, depth + 1)) };
    if (isMap(node)) return { kind: "mapping", place, entries: this.#entries(node.items, depth) };
    return { kind: "scalar", place, value: null };
  }

  #noteAnchor(node: unknown): void {
    if (this.#aliasesOpen === 0 && isNode(node) && node.anchor !== undefined) this.#anchors.set(node.anchor, node);
  }

  #aliased(name: string, target: Node | undefined, place: SourcePosition, depth: number): Written {
    if (target === undefined)
      throw new ScenarioError(place, `there is no anchor${this.#mayQuote ? ` &${name}` : ""} before this alias`);
    this.#aliasesOpen++;
    const value = this.read(target, depth + 1);
    this.#aliasesOpen--;
    return value;
  }

  #scalar(value: unknown, place: SourcePosition): string | number | boolean | null {
    if (value === null || typeof value === "string" || typeof value === "boolean") return value;
    if (typeof value === "number") return value;
    throw new ScenarioError(place, "expected plain text, a number, true or false");
  }

  #entries(pairs: readonly { key: unknown; value: unknown }[], depth: number): ReadonlyMap<string, Entry> {
    const entries = new Map<string, Entry>();
    if (pairs.length > maxKeys) {
      throw new ScenarioError(this.#placeOf(pairs[0]?.key), `more than ${maxKeys} keys in one mapping`);
    }
    for (const pair of pairs) {
      const keyPlace = this.#placeOf(pair.key);
      const key = isScalar(pair.key) ? pair.key.value : undefined;
      if (typeof key !== "string" && typeof key !== "number" && typeof key !== "boolean") {
        throw new ScenarioError(keyPlace, 'expected a key such as "name"');
      }
      this.#noteAnchor(pair.key);
      const name = String(key);
      const earlier = entries.get(name);
      if (earlier !== undefined) {
        const quoted = this.#mayQuote ? ` ${show(name)}` : "";
        throw new ScenarioError(keyPlace, `duplicate key${quoted}; the first is on line ${earlier.keyPlace.line}`);
      }
      // A key without a value has no node; it is nothing, found where the key stands.
      const nothing: Written = { kind: "scalar", place: keyPlace, value: null };
      entries.set(name, { keyPlace, value: pair.value === null ? nothing : this.read(pair.value, depth + 1) });
    }
    return entries;
  }

  #placeOf(node: unknown): SourcePosition {
    const range = (node as Node | null | undefined)?.range;
    return this.#at(range?.[0] ?? 0);
  }
}

/** Throws a `ScenarioError` at the first character that no text holds, or that stands for undecodable bytes. */
export function refuseBinary(text: string, placeAt: (line: number, column: number) => SourcePosition): void {
  let line = 1;
  let lineStart = 0;
  for (let index = 0; index < text.length; index++) {
    const code = text.charCodeAt(index);
    if (code === 10) {
      line++;
      lineStart = index + 1;
    } else if ((code < 32 && code !== 9 && code !== 13) || code === 127 || code === 0xfffd) {
      throw new ScenarioError(placeAt(line, index - lineStart + 1), notText(code));
    }
  }
}

function notText(code: number): string {
  const advice = 'save the file as UTF-8 ("CSV UTF-8" in Excel)';
  if (code === 0xfffd) return `this character is not UTF-8; ${advice}`;
  const found = `expected UTF-8 text, found the character U+${code.toString(16).toUpperCase().padStart(4, "0")}`;
  // Every other byte of UTF-16 without a byte order mark is zero.
  return code === 0 ? `${found}; ${advice}` : found;
}
