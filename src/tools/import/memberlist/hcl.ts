import { ConfigurationError, type ConfigurationPlace, type ConfigurationText } from "./configuration.ts";
import { type ConfigEntry, entryAt } from "./entry.ts";

interface HclToken {
  readonly text: string;
  readonly line: number;
  /** A word, a string or a here-document; otherwise punctuation. */
  readonly isValue: boolean;
}

const maxDepth = 50;

/**
 * The settings of a file in HCL 1 or in JSON, as Consul reads both. A list of objects counts as its objects. (The HCL
 * parsers on npm are Go programs compiled to megabytes, and give no lines.)
 */
export function hclEntries(file: ConfigurationText): ConfigEntry[] {
  return new HclReader(file).entries;
}

class HclReader {
  readonly entries: ConfigEntry[] = [];
  readonly #file: string;
  readonly #tokens: HclToken[];
  #at = 0;

  constructor(file: ConfigurationText) {
    this.#file = file.name;
    this.#tokens = hclTokens(file);
    while (this.#at < this.#tokens.length) {
      if (this.#takes("{")) this.#object([], 0);
      else this.#setting([], 0);
    }
  }

  #object(path: readonly string[], depth: number): void {
    while (!this.#takes("}")) this.#setting(path, depth + 1);
  }

  /** `name = value`, `name: value`, or a block with any labels. */
  #setting(path: readonly string[], depth: number): void {
    const key = this.#next("the name of a setting");
    if (!this.#takes("=") && !this.#takes(":")) {
      while (this.#tokens[this.#at]?.isValue && this.#tokens[this.#at]?.line === key.line) this.#at++;
      if (this.#tokens[this.#at]?.text !== "{") this.#fail(key, 'expected "=" or "{" after the name of a setting');
    }
    this.#value([...path, key.text], key.line, depth);
    this.#takes(",");
  }

  #value(path: readonly string[], line: number, depth: number): void {
    const place = { file: this.#file, line, name: path.join(".") };
    if (depth > maxDepth) this.#fail(place, "nested too deeply");
    if (this.#takes("{")) this.#object(path, depth);
    else if (this.#takes("[")) this.#list(path, place, depth);
    else this.entries.push(entryAt(place, path, this.#scalar(place.name)));
  }

  #list(path: readonly string[], place: ConfigurationPlace, depth: number): void {
    for (let index = 0; !this.#takes("]"); index++) {
      const token = this.#tokens[this.#at];
      if (token?.isValue) this.#value([...path, `${index}`], token.line, depth + 1);
      else this.#value(path, place.line, depth + 1);
      this.#takes(",");
    }
  }

  #scalar(name: string): string | null {
    const { text } = this.#next(`a value for ${name}`);
    return text === "null" ? null : text;
  }

  #takes(punctuation: string): boolean {
    const token = this.#tokens[this.#at];
    const isThere = token?.text === punctuation && !token.isValue;
    if (isThere) this.#at++;
    return isThere;
  }

  #next(expected: string): HclToken {
    const token = this.#tokens[this.#at++];
    if (token?.isValue) return token;
    const found = token === undefined ? "the end of the file" : `"${token.text}"`;
    return this.#fail(token ?? this.#tokens.at(-1) ?? { line: 1 }, `expected ${expected}, found ${found}`);
  }

  #fail({ line }: { line: number }, problem: string): never {
    throw new ConfigurationError({ file: this.#file, line }, problem);
  }
}

function hclTokens({ name, text }: ConfigurationText): HclToken[] {
  const token =
    /\s+|(?:#|\/\/).*|\/\*[\s\S]*?\*\/|"(?<string>(?:\\.|[^"\\\n])*)"|<<-?(?<end>\w+)\r?\n(?<document>[\s\S]*?)^\s*\k<end>\b|(?<word>[\w.+-]+|\$\{[^{}\n]*\}|\{\{[^{}\n]*\}\})|(?<mark>[{}[\]=:,])/my;
  const tokens: HclToken[] = [];
  for (let line = 1; token.lastIndex < text.length;) {
    const at = token.lastIndex;
    const match = token.exec(text);
    if (match === null) throw new ConfigurationError({ file: name, line }, `not HCL or JSON: unexpected ${text[at]}`);
    const { string, document, word, mark } = match.groups ?? {};
    const value = string ?? document ?? word;
    if (value !== undefined) tokens.push({ text: value, line, isValue: true });
    if (mark !== undefined) tokens.push({ text: mark, line, isValue: false });
    line += match[0].split("\n").length - 1;
  }
  return tokens;
}
