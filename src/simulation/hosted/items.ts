import type { Time } from "../../kernel/time.ts";
import type { Item } from "../../protocols/protocol.ts";
import type { TracedInfo, TracedKey, TracedVersion } from "../traced.ts";
import type { Publication } from "../workload/publishers.ts";

interface KeyState {
  readonly key: TracedKey;
  /** The time of its last version. */
  latest: Time;
  readonly held: Uint32Array;
}

/** What the simulator knows of an item. */
export class ItemRecord implements TracedVersion {
  readonly key: TracedKey;
  readonly time: Time;
  readonly nodeId: number;
  readonly item: Item;
  /** By node id: over how many hops it came there, and whether that node has sent it. */
  readonly hops: Uint32Array;
  readonly wasSent: Uint8Array;
  /** By node id: the version of this key that it holds. All versions of a key share it. */
  readonly held: Uint32Array;

  constructor({ key, latest, held }: KeyState, fields: Item) {
    this.key = key;
    this.time = latest;
    this.held = held;
    this.nodeId = fields.origin;
    this.item = new PublishedItem(fields, this);
    this.hops = new Uint32Array(held.length);
    this.wasSent = new Uint8Array(held.length);
  }
}

/** What a protocol sees of it. */
export class PublishedItem implements Item {
  readonly key: string;
  readonly version: number;
  readonly origin: number;
  readonly bytes: number;
  readonly expires: Time;
  readonly #record: ItemRecord;

  constructor({ key, version, origin, bytes, expires }: Item, record: ItemRecord) {
    this.key = key;
    this.version = version;
    this.origin = origin;
    this.bytes = bytes;
    this.expires = expires;
    this.#record = record;
    Object.freeze(this);
  }

  /** Throws `TypeError` for anything that the simulator has not made. */
  static recordOf(item: unknown): ItemRecord {
    if (typeof item === "object" && item !== null && #record in item) return item.#record;
    throw new TypeError("expected an item that `publish` was given: pass on the object itself, not a copy");
  }
}

/** An item at one node. */
export class HeldItem implements TracedInfo {
  readonly record: ItemRecord;
  readonly hops: number;
  readonly peerId: number;

  constructor(record: ItemRecord, hops: number, peerId: number) {
    this.record = record;
    this.hops = hops;
    this.peerId = peerId;
  }

  get key(): string {
    return this.record.key.text;
  }

  get keyIndex(): number {
    return this.record.key.index;
  }

  get nodeId(): number {
    return this.record.nodeId;
  }

  get ttlStamp(): Time {
    return this.record.item.expires;
  }

  get isEmpty(): boolean {
    return this.length === 0;
  }

  get length(): number {
    return this.record.item.bytes;
  }

  get entryLength(): number {
    return this.length;
  }
}

/** Makes the items of one run. */
export class ItemMaker {
  readonly #nodes: number;
  readonly #keys = new Map<string, KeyState>();
  #versions = 0;

  constructor(nodes: number) {
    this.#nodes = nodes;
  }

  make(now: Time, origin: number, { key: text, data, ttl }: Publication): ItemRecord {
    const known = this.#keys.get(text) ?? this.#newKey(text);
    // Probes tell the versions of a key apart by their times.
    known.latest = Math.max(now, known.latest + 1);
    const expires = ttl === 0 ? Number.POSITIVE_INFINITY : now + ttl;
    const fields = { key: text, version: ++this.#versions, origin, bytes: data.length, expires };
    return new ItemRecord(known, fields);
  }

  /** The node has lost its memory. */
  forget(node: number): void {
    for (const { held } of this.#keys.values()) held[node] = 0;
  }

  #newKey(text: string): KeyState {
    const key = { text, index: this.#keys.size, nodeId: null };
    const state = { key, latest: -1, held: new Uint32Array(this.#nodes + 1) };
    this.#keys.set(text, state);
    return state;
  }
}
