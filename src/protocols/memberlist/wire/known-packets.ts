// biome-ignore-all lint/style/noNonNullAssertion: indices are in range by construction.

import type { PacketPart } from "./messages.ts";

/** A record has the compressed length, the count, and the subjects of as many messages as a default packet holds. */
const stride = 24;
const subjectsAt = 2;
const firstBits = 8;
/** 48 MiB. */
const lastBits = 20;

/**
 * A cache of the compressed lengths of packets that only announce new members. Nodes that join together get nearly the
 * same list from their seeds and gossip it in order, so that a third of their packets have been sent before.
 */
export class KnownPackets {
  readonly #compress: (messages: readonly PacketPart[]) => number;
  #bits = firstBits;
  #records = new Uint16Array(stride << firstBits);
  #misses = 0;
  /** The record of the packet that is looked up. */
  readonly #wanted = new Uint16Array(stride);

  constructor(compress: (messages: readonly PacketPart[]) => number) {
    this.#compress = compress;
  }

  compressedLength(messages: readonly PacketPart[]): number {
    const hash = this.#describe(messages);
    if (hash === 0) return this.#compress(messages);
    const at = (hash >>> (32 - this.#bits)) * stride;
    if (this.#isWantedAt(at)) return this.#records[at]!;
    const length = this.#compress(messages);
    this.#wanted[0] = length;
    if (length <= 0xffff) this.#records.set(this.#wanted, at);
    if (++this.#misses >> this.#bits > 0 && this.#bits < lastBits) this.#startLarger();
    return length;
  }

  /** Fills `#wanted`, and returns its hash; 0 for a packet that a record cannot describe. */
  #describe(messages: readonly PacketPart[]): number {
    if (subjectsAt + messages.length > stride) return 0;
    let hash = 0;
    this.#wanted[1] = messages.length;
    for (let place = 0; place < messages.length; place++) {
      const message = messages[place]!;
      if (message.type !== "alive" || message.incarnation !== 1 || message.subject > 0xffff) return 0;
      this.#wanted[subjectsAt + place] = message.subject;
      hash = Math.imul(hash ^ (hash >>> 15) ^ message.subject, 0x9e3779b1);
    }
    return hash;
  }

  #isWantedAt(at: number): boolean {
    const wanted = this.#wanted;
    const end = subjectsAt + wanted[1]!;
    for (let place = 1; place < end; place++) if (this.#records[at + place] !== wanted[place]) return false;
    return true;
  }

  #startLarger(): void {
    this.#bits += 4;
    this.#records = new Uint16Array(stride << this.#bits);
  }
}
