import { assertDefined } from "../../../kernel/assert.ts";
import { sumBy } from "../../../kernel/sum.ts";
import type { Time } from "../../../kernel/time.ts";

const chunkSize = 256 * 1024;

/** A piece of a chunk that holds other packets, too. */
export interface PacketBlock {
  readonly time: Time;
  /** Offsets are multiples of four. */
  readonly chunk: Chunk;
  readonly offset: number;
  readonly length: number;
}

export interface Chunk {
  readonly bytes: Buffer;
  /** A 32-bit view of the chunk's bytes. */
  readonly words: Uint32Array;
  /** Bytes of blocks that are still in use. */
  used: number;
}

/** Memory for packets: a capture has millions, and a buffer of its own for each would take longer than to fill it. */
export class PacketBuffer {
  #chunk = newChunk(chunkSize);
  #end = 0;
  /** Room for what is written together. */
  #room = Buffer.alloc(0);
  readonly #free: Chunk[] = [];

  /** The block has whatever was in that memory before. `length` is a multiple of four. */
  take(time: Time, length: number): PacketBlock {
    if (this.#end + length > this.#chunk.bytes.length) {
      this.#chunk = (length <= chunkSize ? this.#free.pop() : undefined) ?? newChunk(Math.max(chunkSize, length));
      this.#end = 0;
    }
    const block = { time, chunk: this.#chunk, offset: this.#end, length };
    this.#end += length;
    this.#chunk.used += length;
    return block;
  }

  /**
   * Frees the blocks, and returns their bytes, which are valid until the next call. Most blocks follow each other in
   * memory already, and are copied together.
   */
  drain(blocks: readonly PacketBlock[]): Buffer {
    const length = sumBy(blocks, ({ length }) => length);
    if (length > this.#room.length) this.#room = Buffer.allocUnsafe(2 * length);
    let at = 0;
    for (let first = 0; first < blocks.length;) {
      const { chunk, offset } = assertDefined(blocks[first]);
      let end = offset;
      for (let next = blocks[first]; next?.chunk === chunk && next.offset === end; next = blocks[++first])
        end += next.length;
      at += chunk.bytes.copy(this.#room, at, offset, end);
      chunk.used -= end - offset;
      if (chunk.used === 0 && chunk !== this.#chunk && chunk.bytes.length === chunkSize) this.#free.push(chunk);
    }
    return this.#room.subarray(0, at);
  }
}

function newChunk(size: number): Chunk {
  const memory = new ArrayBuffer(size);
  return { bytes: Buffer.from(memory), words: new Uint32Array(memory), used: 0 };
}
