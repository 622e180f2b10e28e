import { assertDefined } from "../../kernel/assert.ts";
import type { Time } from "../../kernel/time.ts";
import type { PacketBlock, PacketBuffer } from "./packet-buffer.ts";
import { fileHead } from "./pcapng.ts";

/** Writes packets in the order of time, though some come late. */
export class OrderedPackets {
  readonly #write: (content: Uint8Array) => void;
  readonly #buffer: PacketBuffer;
  #pending: PacketBlock[] = [];
  /** Room for what is written together. */
  #room = Buffer.alloc(0);

  /** `buffer`: from which the packets are. */
  constructor(buffer: PacketBuffer, write: (content: Uint8Array) => void) {
    this.#buffer = buffer;
    this.#write = write;
    write(fileHead());
  }

  add(packet: PacketBlock): void {
    this.#pending.push(packet);
  }

  /** Writes all before that time, of which none may come later. */
  flush(before: Time): void {
    this.#pending.sort((a, b) => a.time - b.time);
    const end = this.#pending.findIndex(({ time }) => time >= before);
    const due = this.#pending.splice(0, end < 0 ? this.#pending.length : end);
    if (due.length > 0) this.#write(this.#joined(due));
  }

  /** Most blocks follow each other in memory already, and are copied together. */
  #joined(blocks: readonly PacketBlock[]): Buffer {
    const length = blocks.reduce((sum, { length }) => sum + length, 0);
    if (length > this.#room.length) this.#room = Buffer.allocUnsafe(2 * length);
    let at = 0;
    for (let first = 0; first < blocks.length; ) {
      const { chunk, offset } = assertDefined(blocks[first]);
      let end = offset;
      for (let next = blocks[first]; next?.chunk === chunk && next.offset === end; next = blocks[++first])
        end += next.length;
      at += chunk.bytes.copy(this.#room, at, offset, end);
      this.#buffer.release(chunk, end - offset);
    }
    return this.#room.subarray(0, at);
  }
}
