// What the passes over a user's source share: the parser, edits of text, and the places of errors.

import { createRequire } from "node:module";
import type { Options, Program } from "acorn";

interface Libraries {
  acorn: typeof import("acorn");
  "acorn-walk": typeof import("acorn-walk");
  "eslint-scope": typeof import("eslint-scope");
  "cjs-module-lexer": typeof import("cjs-module-lexer");
  "@swc/wasm-typescript": typeof import("@swc/wasm-typescript");
}

const load = createRequire(import.meta.url);

/** Loaded on first use, so that only scenarios with a module pay for it. */
export function library<Name extends keyof Libraries>(name: Name): Libraries[Name] {
  return load(name);
}

export interface SourceFile {
  /** The file, as errors name it. */
  readonly name: string;
  readonly text: string;
}

/** Throws a `SyntaxError` whose stack has the place. */
export function parse(source: SourceFile, options: Omit<Options, "ecmaVersion">): Program {
  try {
    return library("acorn").parse(source.text, { ecmaVersion: "latest", ranges: true, ...options });
  } catch (cause) {
    const { message, pos } = cause as Error & { pos: number };
    throw placed(new SyntaxError(message.replace(/ \(\d+:\d+\)$/, "")), placeIn(source, pos));
  }
}

/** `file:line:column`, counted from 1 as in a stack. */
export function placeIn({ name, text }: SourceFile, offset: number): string {
  const { line, column } = library("acorn").getLineInfo(text, offset);
  return `${name}:${line}:${column + 1}`;
}

/** Replaces the error's stack, which would show only the loader. */
export function placed(error: Error, place: string): Error {
  return Object.assign(error, { stack: `${error}\n    at ${place}` });
}

export interface Edit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** The edits must not overlap. */
export function edited(source: string, edits: readonly Edit[]): string {
  let result = "";
  let copied = 0;
  for (const { start, end, text } of edits.toSorted((a, b) => a.start - b.start || a.end - b.end)) {
    result += source.slice(copied, start) + text;
    copied = end;
  }
  return result + source.slice(copied);
}
