import { present } from "../../kernel/assert.ts";
import type { Size } from "../../protocol/protocol.ts";
import type { TracedInfo, TracedMessage } from "../traced.ts";
import { HeldItem, type ItemRecord, PublishedItem } from "./items.ts";

/** The kinds and parts that a protocol has declared. */
export interface MessageNames {
  readonly kinds: readonly string[];
  readonly parts: readonly string[];
}

const noRecords: readonly ItemRecord[] = [];

/** A protocol's message with its size: the same object on its whole way. */
export class HostedMessage implements TracedMessage {
  readonly nodeId: number;
  readonly payload: unknown;
  readonly kind: string;
  readonly length: number;
  readonly compressed: number;
  readonly lengths: TracedMessage["lengths"];
  readonly parts: Size["parts"];
  readonly records: readonly ItemRecord[];

  /** Throws if the size is not what the protocol has declared, or does not add up. */
  constructor(sender: number, payload: unknown, given: Size | number, names: MessageNames) {
    const size = typeof given === "object" && given !== null ? given : { bytes: given };
    const { kind = present(names.kinds[0]), bytes, compressed = bytes, items, parts } = size;
    if (!names.kinds.includes(kind)) throw undeclared("kinds", kind, names.kinds);
    this.nodeId = sender;
    this.payload = payload;
    this.kind = kind;
    this.length = wholeBytes("a size", bytes);
    this.compressed = wholeBytes("a compressed size", compressed);
    this.parts = parts;
    this.records = items === undefined ? noRecords : items.map(PublishedItem.recordOf);
    let infos = 0;
    for (const record of this.records) {
      infos += record.item.bytes;
      record.wasSent[sender] = 1;
    }
    const content = parts === undefined ? infos : infos + sumOf(parts, names.parts);
    if (content > bytes) throw new RangeError(`a message of ${bytes} bytes cannot hold items and parts of ${content}`);
    this.lengths = { infos, stamps: 0, identity: 0, envelope: bytes - infos };
  }

  get stampCount(): number {
    return 0;
  }

  get changeCount(): number {
    return 0;
  }

  get infoCount(): number {
    return this.records.length;
  }

  get delta(): readonly TracedInfo[] {
    return this.records.map((record) => new HeldItem(record, record.hops[this.nodeId] ?? 0, 0));
  }

  keyIndexAt(place: number): number {
    return present(this.records[place]).key.index;
  }

  entryLengthAt(place: number): number {
    return present(this.records[place]).item.bytes;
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
