import { IdMap } from "../store/id-map.ts";
import { appended } from "../store/short-list.ts";
import type { AddressIndex } from "./address-index.ts";

/** Stores bootstrap addresses across restarts (H1). May throw: the addresses are then lost, with no other effect. */
export interface BootstrapStorage {
  read(): readonly string[];
  /** Gets all addresses, in the order in which they were learned. The argument never changes, so it may be kept. */
  write(addresses: Iterable<string>): void;
}

/**
 * The addresses at which a node could find the network again, with the id of the node behind each (D5), and their copy
 * in storage. The own address is never among them (H5).
 *
 * Rules: H1 to H3, H5; what they mean for the order of the next dials is in node-services.ts.
 */
export class BootstrapAddresses {
  readonly #ownAddress: string;
  readonly #index: AddressIndex;
  /** In the order in which they were learned. Append-only, since written records share this array. */
  #addresses: string[] = [];
  /** By the index of the address, the node's id; 0 where it is unknown (H1). */
  #owners = new IdMap<number>();
  #storage: BootstrapStorage | null = null;
  #cleaned = false;

  constructor(ownAddress: string, index: AddressIndex) {
    this.#index = index;
    this.#ownAddress = ownAddress;
  }

  get size(): number {
    return this.#addresses.length;
  }

  list(): string[] {
    return [...this.#addresses];
  }

  /** 0 if no node is known to have that address. */
  ownerOf(address: string): number {
    return this.#owners.get(this.#index.of(address)) ?? 0;
  }

  /** Records which node has an address, and writes to the storage if the address is new (H2, D5). */
  add(address: string, nodeId: number): void {
    if (this.#put(address, nodeId)) this.#write();
  }

  /** Merges the stored addresses with the known ones, and writes them back if the storage lacked any (H1). */
  setStorage(storage: BootstrapStorage): void {
    this.#storage = storage;
    const stored = this.#read();
    for (const address of stored) {
      if (address !== this.#ownAddress) this.#put(address, this.ownerOf(address));
    }
    if (this.size > stored.length) this.#write();
  }

  /** Stale addresses are removed once in a process's life, and only if it has a storage (H3). */
  get needsCleanUp(): boolean {
    return this.#storage !== null && !this.#cleaned;
  }

  /** Keeps only the addresses of the nodes that are known now (H3). */
  cleanUp(known: readonly { readonly address: string; readonly nodeId: number }[]): void {
    this.#cleaned = true;
    this.#addresses = [];
    this.#owners = new IdMap();
    for (const { address, nodeId } of known) this.#put(address, nodeId);
    this.#write();
  }

  /** True when the address is new. */
  #put(address: string, nodeId: number): boolean {
    const index = this.#index.of(address);
    const isNew = this.#owners.get(index) === undefined;
    if (isNew) this.#addresses = appended(this.#addresses, address);
    this.#owners.set(index, nodeId);
    return isNew;
  }

  #read(): readonly string[] {
    try {
      return this.#storage?.read() ?? [];
    } catch {
      return [];
    }
  }

  #write(): void {
    try {
      this.#storage?.write(new Snapshot(this.#addresses));
    } catch {
      // The next change writes everything again.
    }
  }
}

/** A snapshot of an append-only list. A copy for each new address would cost a large cluster gigabytes. */
class Snapshot implements Iterable<string> {
  readonly #list: readonly string[];
  readonly #length: number;

  constructor(list: readonly string[]) {
    this.#list = list;
    this.#length = list.length;
  }

  *[Symbol.iterator](): Generator<string> {
    let left = this.#length;
    for (const address of this.#list) {
      if (left-- === 0) return;
      yield address;
    }
  }
}
