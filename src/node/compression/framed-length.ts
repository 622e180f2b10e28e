import { snappyBlockLength } from "./block-length.ts";

/**
 * The framing format's stream identifier, which begins each gRPC message, and what precedes each chunk: a header and a
 * CRC-32C.
 */
const streamIdentifier = 10;
const chunkHead = 4 + 4;
const chunkData = 65_536;

/**
 * How long a message is after gRPC's compression by snappy, in bytes: the framing format (google/snappy,
 * framing_format.txt) as Go's library writes it, which leaves a chunk as it is unless that saves an eighth.
 */
export function framedSnappyLength(data: Uint8Array): number {
  if (data.length === 0) return 0;
  let length = streamIdentifier;
  for (let at = 0; at < data.length; at += chunkData) {
    const chunk = data.subarray(at, at + chunkData);
    const compressed = snappyBlockLength(chunk);
    const pays = compressed < chunk.length - Math.floor(chunk.length / 8);
    length += chunkHead + (pays ? compressed : chunk.length);
  }
  return length;
}
