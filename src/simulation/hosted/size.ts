import { assertDefined } from "../../kernel/assert.ts";
import { maxSmallWrites } from "../../network/tcp/packet.ts";
import type { Item, Size } from "../../protocols/protocol.ts";
import type { TracedMessage } from "../traced.ts";
import { type ItemRecord, PublishedItem } from "./items.ts";

/** A `Size` that has been checked, with its defaults. */
export interface CheckedSize {
  readonly kind: string;
  readonly length: number;
  readonly compressed: number;
  readonly smallWrites: number;
  readonly background: number;
  readonly lengths: TracedMessage["lengths"];
  readonly parts: Size["parts"];
  readonly records: readonly ItemRecord[];
}

const noItems: readonly Item[] = [];
const noRecords: readonly ItemRecord[] = [];

/**
 * Checks the sizes that a protocol states. Equal ones in a row share their result, so that a message in flight is one
 * small object.
 */
export class SizeReader {
  readonly #kinds: readonly string[];
  readonly #parts: readonly string[];
  #last: CheckedSize;

  /** Takes the kinds and parts that the protocol has declared. */
  constructor(kinds: readonly string[], parts: readonly string[]) {
    this.#kinds = kinds;
    this.#parts = parts;
    this.#last = this.#checked({ bytes: 0 });
  }

  /** Throws if the size is not what the protocol has declared, or does not add up. */
  read(given: Size | number): CheckedSize {
    const size = typeof given === "object" && given !== null ? given : { bytes: given };
    if (!this.#isLast(size)) this.#last = this.#checked(size);
    return this.#last;
  }

  #isLast({
    kind = this.#kinds[0],
    bytes,
    compressed = bytes,
    items = noItems,
    parts,
    smallWrites = 0,
    background = 0,
  }: Size): boolean {
    const last = this.#last;
    if (smallWrites !== last.smallWrites || background !== last.background) return false;
    if (bytes !== last.length || compressed !== last.compressed || kind !== last.kind) return false;
    if (parts !== undefined || last.parts !== undefined || items.length !== last.records.length) return false;
    for (let at = 0; at < items.length; at++) if (items[at] !== last.records[at]?.item) return false;
    return true;
  }

  #checked({
    kind = assertDefined(this.#kinds[0]),
    bytes,
    compressed = bytes,
    items = noItems,
    parts,
    smallWrites = 0,
    background = 0,
  }: Size): CheckedSize {
    if (!this.#kinds.includes(kind)) throw undeclared("kinds", kind, this.#kinds);
    wholeBytes("a size", bytes);
    wholeBytes("a compressed size", compressed);
    if (!(Number.isInteger(smallWrites) && smallWrites >= 0 && smallWrites <= maxSmallWrites))
      throw new RangeError(`expected 0 to ${maxSmallWrites} small writes, found ${smallWrites}`);
    const records = items.length === 0 ? noRecords : items.map(PublishedItem.recordOf);
    let infos = 0;
    for (const { item } of records) infos += item.bytes;
    const content = parts === undefined ? infos : infos + sumOf(parts, this.#parts);
    if (content > bytes) throw new RangeError(`a message of ${bytes} bytes cannot hold items and parts of ${content}`);
    if (infos + wholeBytes("the background", background) > bytes)
      throw new RangeError(`a message of ${bytes} bytes cannot hold items and background of ${infos + background}`);
    const lengths = { infos, stamps: 0, identity: 0, envelope: bytes - infos };
    return { kind, length: bytes, compressed, smallWrites, background, lengths, parts, records };
  }
}

function sumOf(parts: Readonly<Record<string, number>>, declared: readonly string[]): number {
  let sum = 0;
  for (const part in parts) {
    if (!declared.includes(part)) throw undeclared("parts", part, declared);
    sum += wholeBytes("a part", parts[part]);
  }
  return sum;
}

function wholeBytes(what: string, bytes: number | undefined): number {
  if (bytes !== undefined && Number.isSafeInteger(bytes) && bytes >= 0) return bytes;
  throw new RangeError(`expected ${what} in whole bytes, found ${String(bytes)}`);
}

export function undeclared(field: string, name: string, declared: readonly string[]): RangeError {
  return new RangeError(
    `${JSON.stringify(name)} is not among the protocol's ${field} (${declared.join(", ") || "none"})`,
  );
}
