import { assertDefined } from "../../kernel/assert.ts";
import type { Payer } from "../../network/observer.ts";
import type { TracedInfo, TracedMessage, TracedVersion } from "../traced.ts";
import { HeldItem } from "./items.ts";
import type { CheckedSize } from "./size.ts";

/** A protocol's message with its size: the same object on its whole way. */
export class HostedMessage implements TracedMessage {
  readonly nodeId: number;
  readonly payload: unknown;
  readonly size: CheckedSize;
  payer: Payer | null = null;

  constructor(sender: number, payload: unknown, size: CheckedSize) {
    this.nodeId = sender;
    this.payload = payload;
    this.size = size;
    for (const record of size.records) record.wasSent[sender] = 1;
  }

  get kind(): string {
    return this.size.kind;
  }

  get length(): number {
    return this.size.length;
  }

  get compressed(): number {
    return this.size.compressed;
  }

  get lengths(): CheckedSize["lengths"] {
    return this.size.lengths;
  }

  get parts(): CheckedSize["parts"] {
    return this.size.parts;
  }

  get background(): number {
    return this.size.background;
  }

  get stampCount(): number {
    return 0;
  }

  get changeCount(): number {
    return 0;
  }

  get infoCount(): number {
    return this.size.records.length;
  }

  get delta(): readonly TracedInfo[] {
    return this.size.records.map((record) => new HeldItem(record, record.hops[this.nodeId] ?? 0, 0));
  }

  keyIndexAt(place: number): number {
    return assertDefined(this.size.records[place]).key.index;
  }

  entryLengthAt(place: number): number {
    return assertDefined(this.size.records[place]).item.bytes;
  }

  versionAt(place: number): TracedVersion {
    return assertDefined(this.size.records[place]);
  }
}
