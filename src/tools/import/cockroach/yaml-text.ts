import { unicodeEscapes } from "../../../kernel/json.ts";

/** Characters that end a line, steer a terminal or hide. */
const invisible = /[\p{C}\u2028\u2029]/gu;

function visible(text: string): string {
  return text.replace(invisible, unicodeEscapes);
}

/** A comment of one line, whatever the text holds. */
export function comment(text: string): string {
  return `# ${visible(text)}`;
}

/** A scalar: plain where YAML reads it back as the same text, otherwise between quotation marks. */
export function scalar(text: string): string {
  const isPlain = /^[A-Za-z][\w.-]*$/.test(text) && !/^(?:true|false|null|yes|no|on|off|y|n)$/i.test(text);
  return isPlain ? text : visible(JSON.stringify(text));
}

/** A mapping in one line; entries without a value are left out. */
export function inline(entries: Readonly<Record<string, string | number | boolean | undefined>>): string {
  const written = Object.entries(entries).flatMap(([key, value]) => (value === undefined ? [] : [`${key}: ${value}`]));
  return written.length === 0 ? "{}" : `{ ${written.join(", ")} }`;
}

export function indented(lines: readonly string[], depth: number): string[] {
  return lines.map((line) => (line === "" ? line : " ".repeat(depth) + line));
}
