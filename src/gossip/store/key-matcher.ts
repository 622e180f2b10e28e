import type { Key } from "../keys.ts";

/**
 * A pattern over keys, as `registerCallback` takes it: everything, a prefix, or an unanchored regular expression (K1).
 */
export type KeyPattern = ".*" | { readonly prefix: string } | RegExp;

type Matcher = (key: Key) => boolean;

const everything: Matcher = () => true;

/**
 * The patterns of callbacks. The nodes of a simulation share them, so a key is compared with them once, and not each
 * time that an info enters a store.
 *
 * Rules: K1.
 */
export class KeyMatchers {
  /** By the pattern as a text. Replaced with each new pattern, which invalidates the classes that keys have cached. */
  #matchers: ReadonlyMap<string, Matcher> = new Map();
  /** By the patterns that match. */
  readonly #classes = new Map<string, number>();

  /** Tells whether a key matches the pattern. */
  of(pattern: KeyPattern): Matcher {
    if (pattern === ".*") return everything;
    const name = pattern instanceof RegExp ? String(pattern) : `${pattern.prefix}:`;
    let matcher = this.#matchers.get(name);
    if (matcher === undefined) {
      const test = testOf(pattern);
      matcher = ({ text }) => test(text);
      this.#matchers = new Map(this.#matchers).set(name, matcher);
    }
    return matcher;
  }

  /** A small number that two keys share only if they match the same patterns. */
  classOf(key: Key): number {
    if (key.matchedWith !== this.#matchers) this.#classify(key);
    return key.matchClass;
  }

  #classify(key: Key): void {
    const matching = [...this.#matchers.values()].flatMap((matches, place) => (matches(key) ? [place] : [])).join();
    key.matchClass = this.#classes.getOrInsert(matching, this.#classes.size);
    key.matchedWith = this.#matchers;
  }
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
