// biome-ignore-all lint/style/noNonNullAssertion: indices are in range by construction, and this code runs for every event or message.
import { Key, nodeIdOfKey } from "../keys.ts";
import { compareUtf8 } from "../wire/varint.ts";
import type { IntList } from "./records/int-list.ts";

/** The rank of a key that has none yet. */
const unranked = -1;

/** Up to this length insertion sort is faster than the engine's sort. */
const fewKeys = 24;

/**
 * Numbers the keys of the infos in one `Records`, so that stores can use arrays instead of maps. A table lives as long
 * as its simulation or its real node. It counts the references to each key, and by default forgets a key with its last
 * info and reuses the index: a node that runs for months sees keys come and go.
 *
 * Rules: B.12, D.1 16.
 */
export class KeyTable {
  readonly #isPermanent: boolean;
  readonly #byText = new Map<string, Key>();
  /** A forgotten key stays until its index is reused, since logs may still have that index sorted. */
  readonly #byIndex: (Key | null)[] = [];
  readonly #references: number[] = [];
  readonly #freeIndices: number[] = [];
  readonly #freeNodeIndices: number[] = [];
  #nodeIndices = 0;
  /** By prefix: the indices that are reserved for it, and how many were reserved last. */
  readonly #reserved = new Map<string, { next: number; left: number; size: number }>();
  /** By index: the place in the order of the keys at the last ranking. */
  readonly #ranks: number[] = [];
  /** By rank: the index. */
  #ranked: number[] = [];
  /** Since the last ranking: keys that were added, and comparisons of texts. */
  #added = 0;
  #compared = 0;

  /** `isPermanent`: an index means the same key for ever, as the probes of a simulation assume. */
  constructor({ isPermanent = false }: { readonly isPermanent?: boolean } = {}) {
    this.#isPermanent = isPermanent;
  }

  get size(): number {
    return this.#byText.size;
  }

  find(text: string): Key | undefined {
    return this.#byText.get(text);
  }

  at(index: number): Key {
    return this.#byIndex[index]!;
  }

  /** This table's key with the same text, with one more reference. */
  retain(key: Key): Key {
    const isHeld = key.index >= 0 && this.#byIndex[key.index] === key && this.#references[key.index]! > 0;
    const own = isHeld ? key : (this.#byText.get(key.text) ?? this.#add(key.text));
    this.#references[own.index]!++;
    return own;
  }

  release(index: number): void {
    if (--this.#references[index]! > 0 || this.#isPermanent) return;
    const { text, nodeIndex } = this.at(index);
    this.#byText.delete(text);
    this.#freeIndices.push(index);
    if (nodeIndex >= 0) this.#freeNodeIndices.push(nodeIndex);
  }

  #add(text: string): Key {
    const index = this.#isPermanent ? this.#indexInBlock(text) : (this.#freeIndices.pop() ?? this.#newIndices(1));
    const nodeIndex = nodeIdOfKey(text) === null ? -1 : (this.#freeNodeIndices.pop() ?? this.#nodeIndices++);
    const key = new Key(text, index, nodeIndex);
    this.#byText.set(text, key);
    this.#byIndex[index] = key;
    this.#ranks[index] = unranked;
    this.#added++;
    return key;
  }

  /** The first of `count` indices that have never been used. */
  #newIndices(count: number): number {
    for (let left = count; left > 0; left--) {
      this.#byIndex.push(null);
      this.#references.push(0);
      this.#ranks.push(unranked);
    }
    return this.#byIndex.length - count;
  }

  /**
   * Keys of one prefix get neighbouring indices, in blocks of up to 16. They are renewed equally often, so what changes
   * all the time shares few cache lines in the arrays by key.
   */
  #indexInBlock(text: string): number {
    const prefix = text.slice(0, text.indexOf(":") + 1);
    let block = this.#reserved.get(prefix);
    if (block === undefined || block.left === 0) {
      const size = block === undefined ? 1 : Math.min(2 * block.size, 16);
      block = { next: this.#newIndices(size), left: size, size };
      this.#reserved.set(prefix, block);
    }
    block.left--;
    return block.next++;
  }

  /** The order of the keys with these indices: that of their bytes. */
  compare(a: number, b: number): number {
    const ranks = this.#ranks;
    if (ranks[a] !== unranked && ranks[b] !== unranked) return ranks[a]! - ranks[b]!;
    this.#compared++;
    return compareUtf8(this.at(a).text, this.at(b).text);
  }

  /** Puts indices in the order of their keys. */
  sort(list: IntList): void {
    if (list.length < 2) return;
    // Ranking pays when a quarter of the keys is new, or when the new ones have been compared often.
    const count = this.#byIndex.length;
    if (this.#added > count >> 2 || this.#compared > 16 * count) this.#rank();
    if (list.length <= fewKeys) this.#sortFew(list);
    else this.#sortMany(list.values());
  }

  #sortFew(list: IntList): void {
    for (let next = 1; next < list.length; next++) {
      const index = list.at(next);
      let at = next;
      for (; at > 0 && this.compare(list.at(at - 1), index) > 0; at--) list.set(at, list.at(at - 1));
      list.set(at, index);
    }
  }

  #sortMany(list: Int32Array): void {
    const ranks = this.#ranks;
    if (list.some((index) => ranks[index] === unranked)) {
      list.sort(this.compare.bind(this));
      return;
    }
    // Numbers are sorted several times as fast without a function.
    for (let at = 0; at < list.length; at++) list[at] = ranks[list[at]!]!;
    list.sort();
    for (let at = 0; at < list.length; at++) list[at] = this.#ranked[list[at]!]!;
  }

  /** Makes comparisons numeric. */
  #rank(): void {
    this.#ranked = this.#byIndex.flatMap((key) => key?.index ?? []).sort(this.compare.bind(this));
    for (const [rank, index] of this.#ranked.entries()) this.#ranks[index] = rank;
    this.#added = 0;
    this.#compared = 0;
  }
}
