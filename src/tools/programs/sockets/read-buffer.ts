import type { Random } from "../../../kernel/random.ts";

/** The payload of a full TCP segment. */
export const segmentSize = 1448;

/** Bytes that have arrived and were not read yet. Where the sender's writes ended is lost, as in TCP. */
export class ReadBuffer {
  length = 0;
  readonly #chunks: Uint8Array[] = [];
  #hasPiledUp = false;

  push(data: Uint8Array, hasPiledUp: boolean): void {
    this.#hasPiledUp = hasPiledUp;
    this.#chunks.push(data);
    this.length += data.length;
  }

  /** Data that has not piled up is cut at a random segment boundary, as if the rest were still on its way. */
  take(most: number, random: Random): Uint8Array {
    const boundaries = this.#hasPiledUp ? 0 : Math.ceil(this.length / segmentSize) - 1;
    const wanted = boundaries === 0 ? this.length : segmentSize * (1 + random.below(boundaries));
    const data = new Uint8Array(Math.min(most, wanted));
    let [filled, used] = [0, 0];
    for (const chunk of this.#chunks) {
      const part = chunk.subarray(0, data.length - filled);
      data.set(part, filled);
      filled += part.length;
      if (part.length < chunk.length) {
        this.#chunks[used] = chunk.subarray(part.length);
        break;
      }
      used++;
    }
    this.#chunks.splice(0, used);
    this.length -= filled;
    return data;
  }
}
