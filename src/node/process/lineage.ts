import type { MemberRecord } from "../app/member-record.ts";
import { hashJoinList } from "./own-descriptor.ts";

/** What a node tells a caller about where it comes from. */
export interface Ancestry {
  /** The earliest values of `MemberRecord.foundedAt` that it has seen. */
  readonly foundedAt: readonly number[];
  /** The addresses of nodes of its cluster that were started without a join list. */
  readonly founders: readonly string[];
  /** The addresses that it was told to dial. */
  readonly seeds: readonly string[];
}

/** What a node keeps beside its address file, to recognize its cluster after a restart. */
export interface StoredLineage {
  readonly foundedAt: readonly number[];
  /** By address: the hash of the join list that the member there was started with. */
  readonly joinHashes: Readonly<Record<string, string>>;
}

/** Of each list. */
const maxEntries = 16;
const maxJoinHashes = 10_000;

/**
 * Tells the parts of one unnamed cluster from an unrelated cluster that has taken over an address. A random cluster id
 * would not do: nodes that start together each found a cluster, and a founder that restarts has forgotten it.
 */
export class Lineage {
  #foundedAt: readonly number[] = [];
  #founders: readonly string[] = [];
  /** The address of the oldest member. It is usually a founder, which a peer of 0.3.0 or a starting one cannot tell. */
  #oldest = "";
  /** As in `StoredLineage`, oldest first. */
  readonly #joinHashes = new Map<string, string>();
  /** The latest members that list only themselves. Such a list does not relate two clusters, as having none does. */
  #ownSeeds: readonly string[] = [];

  get firstNodes(): readonly string[] {
    return [...this.#founders, ...this.#ownSeeds];
  }

  /** Notes how the member at an address was started. Returns whether that is news. */
  sawJoinHash(address: string, hash: string | undefined): boolean {
    const hashes = this.#joinHashes;
    const before = hashes.get(address);
    hashes.delete(address);
    if (hash !== undefined) hashes.set(address, hash);
    if (hashes.size > maxJoinHashes) hashes.delete(hashes.keys().next().value ?? "");
    if (hash !== before && hash === hashJoinList([address]))
      this.#ownSeeds = [address, ...this.#ownSeeds].slice(0, maxEntries);
    return hash !== before;
  }

  /** Whether a member with another join list had that address. A member that merely restarts keeps its list. */
  isReplaced(address: string, hash: string | undefined): boolean {
    return (this.#joinHashes.get(address) ?? hash) !== hash;
  }

  stored(addresses: readonly string[]): StoredLineage {
    const known = [...this.#joinHashes].filter(([address]) => addresses.includes(address));
    // The next process needs room for the times that it sees itself.
    return { foundedAt: this.#foundedAt.slice(0, maxEntries / 2), joinHashes: Object.fromEntries(known) };
  }

  saw({ address, startedAt, foundedAt }: MemberRecord): void {
    this.inherit({ foundedAt: [foundedAt ?? startedAt] });
    if (startedAt === this.#foundedAt[0]) this.#oldest = address;
  }

  inherit({ foundedAt = [], founders = [] }: Partial<Ancestry>): void {
    this.#foundedAt = [...new Set([...this.#foundedAt, ...foundedAt])].sort((a, b) => a - b).slice(0, maxEntries);
    this.#founders = [...new Set([...this.#founders, ...founders])].slice(0, maxEntries);
  }

  ancestry(seeds: readonly string[]): Ancestry {
    return { foundedAt: this.#foundedAt, founders: this.#founders, seeds: seeds.slice(0, maxEntries) };
  }

  /** Whether a node shares this cluster's past, or would dial one of its `addresses` anyway. */
  isRelated({ foundedAt, founders, seeds }: Ancestry, addresses: readonly string[]): boolean {
    const presumed = this.isReplaced(this.#oldest, hashJoinList([])) ? [] : [this.#oldest];
    return (
      overlap(foundedAt, this.#foundedAt) ||
      overlap(founders, [...this.#founders, ...presumed]) ||
      overlap(seeds, addresses)
    );
  }
}

function overlap<T>(some: readonly T[], others: readonly T[]): boolean {
  return some.some((one) => others.includes(one));
}
