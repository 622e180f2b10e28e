import type { Key } from "./keys.ts";

/** A pattern over keys, as `registerCallback` takes it: everything, a prefix, or an unanchored regular expression (K1). */
export type KeyPattern = ".*" | { readonly prefix: string } | RegExp;

type Matcher = (key: Key) => boolean;

const everything: Matcher = () => true;
/** By the pattern as a text. */
const matchers = new Map<string, Matcher>();
/** By the patterns that match. */
const classes = new Map<string, number>();
/** By the index of the key; -1 where it has not been asked for since the last new pattern. */
let classOfKey: number[] = [];

/**
 * Tells whether a key matches the pattern.
 *
 * Rules: K1.
 */
export function matcherOf(pattern: KeyPattern): Matcher {
  if (pattern === ".*") return everything;
  const name = pattern instanceof RegExp ? String(pattern) : `${pattern.prefix}:`;
  let matcher = matchers.get(name);
  if (matcher === undefined) {
    const test = testOf(pattern);
    matcher = ({ text }) => test(text);
    matchers.set(name, matcher);
    classOfKey = [];
  }
  return matcher;
}

/**
 * A small number that two keys share only if they match the same patterns, of all that have a matcher. The patterns are the same for all nodes of a process, so
 * a key is compared with them once, and not each time that an info enters a store.
 */
export function matchClassOf(key: Key): number {
  while (classOfKey.length <= key.index) classOfKey.push(-1);
  const known = classOfKey[key.index] ?? -1;
  return known < 0 ? classify(key) : known;
}

function classify(key: Key): number {
  const matching = [...matchers.values()].flatMap((matches, place) => (matches(key) ? [place] : [])).join();
  const found = classes.get(matching) ?? classes.size;
  classes.set(matching, found);
  classOfKey[key.index] = found;
  return found;
}

function testOf(pattern: { readonly prefix: string } | RegExp): (text: string) => boolean {
  if (pattern instanceof RegExp) {
    // With the flags g and y a test would depend on the one before.
    const stateless = new RegExp(pattern.source, pattern.flags.replace(/[gy]/g, ""));
    return (text) => stateless.test(text);
  }
  // Unanchored: it also matches in the middle of a key, as in the original (K1).
  const part = `${pattern.prefix}:`;
  return (text) => text.includes(part);
}
