import crc32c from "crc-32/crc32c.js";
import { RpcError, statusCode } from "./rpc-error.ts";
import { snappy } from "./snappy.ts";

/**
 * Compresses a message as CockroachDB's gRPC does, by snappy's framing format:
 *
 *     stream identifier   10 bytes
 *     chunks, each        type (1 byte) | length (3, little-endian) | checksum (4, little-endian) | up to 64 KiB of data
 *
 * A chunk stays as it is unless compression saves an eighth of it, as Go's library decides it.
 *
 * Source: google/snappy, framing_format.txt.
 */
export function compressFrames(message: Uint8Array): Uint8Array {
  const parts: Uint8Array[] = [];
  if (message.length > 0) parts.push(streamIdentifier);
  for (let at = 0; at < message.length; at += maxChunkData) {
    const data = message.subarray(at, at + maxChunkData);
    const compressed = loaded().compressSync(data);
    const pays = compressed.length < data.length - Math.floor(data.length / 8);
    const content = pays ? compressed : data;
    const head = Buffer.alloc(headLength + checksumLength);
    head.writeUInt8(pays ? chunkType.compressed : chunkType.plain);
    head.writeUIntLE(checksumLength + content.length, 1, 3);
    head.writeUInt32LE(maskedChecksum(data), headLength);
    parts.push(head, content);
  }
  return Buffer.concat(parts);
}

/**
 * The message in these frames. Looks at the length that each chunk declares before it makes room for the data, so what
 * is small and claims to be huge costs nothing.
 *
 * @throws RpcError if the frames are damaged, or the message is longer than `maxLength`
 */
export function decompressFrames(frames: Uint8Array, maxLength: number): Uint8Array {
  const input = Buffer.from(frames.buffer, frames.byteOffset, frames.length);
  const parts: Uint8Array[] = [];
  let length = 0;
  for (let at = 0; at < input.length;) {
    if (at + headLength > input.length) throw damaged("a chunk without a length");
    const type = input.readUInt8(at);
    const end = at + headLength + input.readUIntLE(at + 1, 3);
    if (end > input.length) throw damaged("a chunk is cut off");
    if (at === 0 && type !== chunkType.streamIdentifier) throw damaged("no stream identifier");
    const data = readChunk(type, input.subarray(at + headLength, end), maxLength - length);
    if (data !== null) {
      parts.push(data);
      length += data.length;
    }
    at = end;
  }
  return parts.length === 1 && parts[0] !== undefined ? parts[0] : Buffer.concat(parts);
}

/** Null for a chunk without data. */
function readChunk(type: number, content: Buffer, room: number): Uint8Array | null {
  if (type === chunkType.streamIdentifier) {
    if (!content.equals(identifier)) throw damaged("another stream identifier");
    return null;
  }
  // Chunks of a type from here on may be skipped; those below may not.
  if (type >= firstSkippable) return null;
  if (type !== chunkType.compressed && type !== chunkType.plain) throw damaged(`a chunk of unknown type ${type}`);
  if (content.length < checksumLength) throw damaged("a chunk without a checksum");
  const body = content.subarray(checksumLength);
  const length = type === chunkType.plain ? body.length : declaredLength(body);
  if (length > maxChunkData) throw damaged(`a chunk of ${length} bytes`);
  if (length > room) throw new RpcError(statusCode.resourceExhausted, "message is too long after decompression");
  const data = type === chunkType.plain ? body : decompress(body);
  if (maskedChecksum(data) !== content.readUInt32LE(0)) throw damaged("a checksum does not match");
  return data;
}

function decompress(body: Buffer): Uint8Array {
  const { uncompressSync } = loaded();
  try {
    return uncompressSync(body, { asBuffer: true }) as Buffer;
  } catch {
    throw damaged("a chunk cannot be decompressed");
  }
}

/** The varint at the start of snappy's block format. */
function declaredLength(body: Buffer): number {
  let length = 0;
  for (let at = 0; at < 5; at++) {
    const byte = body[at];
    if (byte === undefined) break;
    length += (byte & 0x7f) * 2 ** (7 * at);
    if (byte < 0x80) return length;
  }
  throw damaged("a chunk without a length");
}

function maskedChecksum(data: Uint8Array): number {
  const checksum = crc32c.buf(data) >>> 0;
  return (((checksum >>> 15) | (checksum << 17)) + 0xa282ead8) >>> 0;
}

function loaded(): NonNullable<ReturnType<typeof snappy>> {
  const library = snappy();
  if (library === null) {
    throw new RpcError(statusCode.unimplemented, "the package snappy is not installed for this machine");
  }
  return library;
}

function damaged(what: string): RpcError {
  return new RpcError(statusCode.internal, `malformed snappy frames: ${what}`);
}

const chunkType = { compressed: 0x00, plain: 0x01, streamIdentifier: 0xff };
const firstSkippable = 0x80;
const headLength = 4;
const checksumLength = 4;
const maxChunkData = 65_536;
const identifier = Buffer.from("sNaPpY");
const streamIdentifier = Buffer.from([chunkType.streamIdentifier, identifier.length, 0, 0, ...identifier]);

/** The value of `grpc-accept-encoding`. */
export function acceptedEncodings(): string {
  return snappy() !== null ? "snappy,identity" : "identity";
}
