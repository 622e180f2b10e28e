import { orNull } from "./or-null.ts";

/** The value of a JSON text, or null if the text is not valid JSON. */
export function jsonOrNull(text: string): unknown {
  return orNull(() => JSON.parse(text));
}

/** Whether a value is an object with named members, and so neither null nor an array. */
export function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Whether a value is nested more than `depth` deep, and so could overflow the stack of whatever walks it. */
export function isDeeperThan(value: unknown, depth: number): boolean {
  if (typeof value !== "object" || value === null) return false;
  return depth === 0 || Object.values(value).some((member) => isDeeperThan(member, depth - 1));
}

/** Every UTF-16 unit of a text as JSON escapes it: `\u001b`. */
export function unicodeEscapes(text: string): string {
  return text.replace(/./gs, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`);
}
