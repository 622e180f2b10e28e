/** Bytes of a segment besides its payload, and the largest payload. */
const segmentHead = 52;
export const maxPayload = 1448;

/** The data that one side of a connection has sent, with TCP's sequence numbers. */
export class CapturedDirection {
  /** Sequence number of its SYN. */
  readonly start: number;
  hasSyn = false;
  /** Bytes that left, and that the other side has. */
  sent = 0;
  received = 0;
  /**
   * Has the last bytes that left, those that may leave again, from `#begin` to `#end`. `#keptFrom` bytes left before
   * them.
   */
  #kept = Buffer.alloc(0);
  #begin = 0;
  #end = 0;
  #keptFrom = 0;
  /** The length of each payload that is kept. */
  readonly #lengths: number[] = [];

  constructor(start: number) {
    this.start = start;
  }

  /** Sequence number of the next byte. */
  get next(): number {
    return this.start + (this.hasSyn ? 1 : 0) + this.sent;
  }

  /** What the other side acknowledges. */
  get acknowledged(): number {
    return this.start + (this.hasSyn ? 1 : 0) + this.received;
  }

  /** Returns the payload with its place. Its memory may be used again when the packets are made. */
  send(payload: Buffer): { readonly sequence: number; readonly payload: Buffer } {
    const sequence = this.next;
    this.sent += payload.length;
    this.#keep(payload);
    return { sequence, payload };
  }

  #keep(payload: Buffer): void {
    if (this.#end + payload.length > this.#kept.length) this.#makeRoom(payload.length);
    this.#kept.set(payload, this.#end);
    this.#end += payload.length;
    this.#lengths.push(payload.length);
  }

  #makeRoom(length: number): void {
    const kept = this.#kept.subarray(this.#begin, this.#end);
    const needed = kept.length + length;
    if (2 * needed > this.#kept.length) this.#kept = Buffer.allocUnsafeSlow(4 * needed);
    this.#kept.set(kept);
    this.#begin = 0;
    this.#end = kept.length;
  }

  /** The other side has a packet of so many bytes, headers included. */
  arrived(packetBytes: number): void {
    this.received = Math.min(this.sent, this.received + payloadOf(packetBytes));
    for (let [first] = this.#lengths; first !== undefined && this.#lengths.length > 1; [first] = this.#lengths) {
      if (this.#keptFrom + first > this.received) return;
      this.#keptFrom += first;
      this.#begin += first;
      this.#lengths.shift();
    }
  }

  /**
   * Retransmits that many bytes, beginning with the oldest that the other side lacks; returns them with their sequence
   * number.
   */
  again(length: number): { readonly sequence: number; readonly payload: Buffer } {
    const from = Math.max(this.#keptFrom, Math.min(this.received, this.sent - length));
    const payload = Buffer.alloc(length);
    this.#kept.copy(payload, 0, this.#begin + from - this.#keptFrom, this.#end);
    return { sequence: this.start + 1 + from, payload };
  }
}

/** The payload bytes in packets of this total size. */
export function payloadOf(packetBytes: number): number {
  return packetBytes - segmentHead * Math.ceil(packetBytes / (segmentHead + maxPayload));
}
