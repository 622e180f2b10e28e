import { RpcError, statusCode } from "./rpc-error.ts";
import { decompressFrames } from "./snappy-frames.ts";

/**
 * Bytes that all streams of a process may hold together: messages that are arriving, and messages that peers do not
 * take.
 */
export class MemoryBudget {
  readonly #max: number;
  #used = 0;

  constructor(max: number) {
    this.#max = max;
  }

  /** False when there is no room. */
  take(bytes: number): boolean {
    if (this.#used + bytes > this.#max) return false;
    this.#used += bytes;
    return true;
  }

  give(bytes: number): void {
    this.#used -= bytes;
  }
}

export interface StreamLimits {
  /** Bytes of one message that arrives, before and after decompression. */
  readonly maxMessage: number;
  readonly budget: MemoryBudget;
}

/**
 * Cuts what arrives on a stream into gRPC's messages: compressed? (1 byte) | length (4, big-endian) | message. Holds no
 * more than the message that is arriving and the chunk behind it.
 */
export class MessageReader {
  /** False if the peer's headers name no compression. */
  mayBeCompressed = true;
  readonly #limits: StreamLimits;
  #chunks: Buffer[] = [];
  #buffered = 0;

  constructor(limits: StreamLimits) {
    this.#limits = limits;
  }

  /** @throws RpcError if all streams together hold too much */
  push(chunk: Buffer): void {
    if (!this.#limits.budget.take(chunk.length)) {
      throw new RpcError(statusCode.resourceExhausted, "too much is arriving at the same time");
    }
    this.#chunks.push(chunk);
    this.#buffered += chunk.length;
  }

  /**
   * The next message that has arrived whole; null while there is none.
   *
   * @throws RpcError if it is too long, or damaged
   */
  next(): Uint8Array | null {
    if (this.#buffered < headLength) return null;
    const head = this.#first(headLength);
    const flag = head.readUInt8(0);
    const length = head.readUInt32BE(1);
    const { maxMessage } = this.#limits;
    if (flag > 1) throw new RpcError(statusCode.internal, `malformed message: it begins with ${flag}`);
    if (flag === 1 && !this.mayBeCompressed)
      throw new RpcError(statusCode.internal, "a compressed message without grpc-encoding");
    if (length > maxMessage) {
      throw new RpcError(statusCode.resourceExhausted, `a message of ${length} bytes; the limit is ${maxMessage}`);
    }
    if (this.#buffered < headLength + length) return null;
    const message = this.#remove(headLength + length).subarray(headLength);
    return flag === 1 ? decompressFrames(message, maxMessage) : message;
  }

  /** Whether nothing has arrived that `next` has not returned. */
  get isEmpty(): boolean {
    return this.#buffered === 0;
  }

  /** Forgets what has arrived. */
  clear(): void {
    this.#limits.budget.give(this.#buffered);
    this.#chunks = [];
    this.#buffered = 0;
  }

  #first(length: number): Buffer {
    const [chunk] = this.#chunks;
    if (chunk !== undefined && chunk.length >= length) return chunk;
    const joined = Buffer.concat(this.#chunks);
    this.#chunks = [joined];
    return joined;
  }

  #remove(length: number): Buffer {
    const joined = this.#first(length);
    const rest = joined.subarray(length);
    this.#chunks = rest.length === 0 ? this.#chunks.slice(1) : [rest, ...this.#chunks.slice(1)];
    this.#buffered -= length;
    this.#limits.budget.give(length);
    return joined.subarray(0, length);
  }
}

const headLength = 5;

/** A message with gRPC's head; `message` is compressed already if `isCompressed`. */
export function withHead(message: Uint8Array, isCompressed: boolean): Buffer {
  const framed = Buffer.alloc(headLength + message.length);
  framed.writeUInt8(isCompressed ? 1 : 0);
  framed.writeUInt32BE(message.length, 1);
  framed.set(message, headLength);
  return framed;
}
