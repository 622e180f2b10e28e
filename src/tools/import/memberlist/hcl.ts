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
  const tokens = hclTokens(file);
  const entries: ConfigEntry[] = [];
  let at = 0;
  while (at < tokens.length) {
    if (takes("{")) readObject([], 0);
    else readSetting([], 0);
  }
  return entries;

  function readObject(path: readonly string[], depth: number): void {
    while (!takes("}")) readSetting(path, depth + 1);
  }

  /** `name = value`, `name: value`, or a block with any labels. */
  function readSetting(path: readonly string[], depth: number): void {
    const key = next("the name of a setting");
    if (!takes("=") && !takes(":")) {
      while (tokens[at]?.isValue && tokens[at]?.line === key.line) at++;
      if (tokens[at]?.text !== "{") fail(key, 'expected "=" or "{" after the name of a setting');
    }
    readValue([...path, key.text], key.line, depth);
    takes(",");
  }

  function readValue(path: readonly string[], line: number, depth: number): void {
    const place = { file: file.name, line, name: path.join(".") };
    if (depth > maxDepth) fail(place, "nested too deeply");
    if (takes("{")) readObject(path, depth);
    else if (takes("[")) readList(path, place, depth);
    else entries.push(entryAt(place, path, readScalar(place.name)));
  }

  function readList(path: readonly string[], place: ConfigurationPlace, depth: number): void {
    for (let index = 0; !takes("]"); index++) {
      const token = tokens[at];
      if (token?.isValue) readValue([...path, `${index}`], token.line, depth + 1);
      else readValue(path, place.line, depth + 1);
      takes(",");
    }
  }

  function readScalar(name: string): string | null {
    const { text } = next(`a value for ${name}`);
    return text === "null" ? null : text;
  }

  function takes(punctuation: string): boolean {
    const token = tokens[at];
    const isThere = token?.text === punctuation && !token.isValue;
    if (isThere) at++;
    return isThere;
  }

  function next(expected: string): HclToken {
    const token = tokens[at++];
    if (token?.isValue) return token;
    const found = token === undefined ? "the end of the file" : `"${token.text}"`;
    return fail(token ?? tokens.at(-1) ?? { line: 1 }, `expected ${expected}, found ${found}`);
  }

  function fail({ line }: { line: number }, problem: string): never {
    throw new ConfigurationError({ file: file.name, line }, problem);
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
