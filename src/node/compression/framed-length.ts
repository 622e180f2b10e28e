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

/** The encoder looks for no match in the last bytes of a block. */
const inputMargin = 15;
/** By hash of four bytes: the last position that had it. */
const table = new Uint16Array(16_384);

/**
 * The length of up to 64 KiB after snappy's compression (google/snappy, format_description.txt). It searches for matches
 * as the Go and Rust encoders do, but only counts their output. Unlike the native package, it also runs in a browser.
 */
export function snappyBlockLength(data: Uint8Array): number {
  const size = data.length;
  const bits = Math.min(Math.max(32 - Math.clz32(size - 1), 8), 14);
  table.fill(0, 0, 1 << bits);
  let length = size < 128 ? 1 : size < 16_384 ? 2 : 3;
  let emitted = 0;
  // The step grows while nothing matches.
  for (let at = 1, skip = 32; at + (skip >> 5) <= size - inputMargin;) {
    let candidate = exchange(data, at, bits);
    if (wordAt(data, candidate) !== wordAt(data, at)) {
      // The position right after a copy is an extra try.
      const step = skip >> 5;
      if (at > emitted) skip += step;
      at += step;
      continue;
    }
    const start = at;
    while (at < size && data[at] === data[candidate]) {
      at++;
      candidate++;
    }
    length += literalLength(start - emitted) + copyLength(at - candidate, at - start);
    emitted = at;
    skip = 32;
    if (at < size - inputMargin) exchange(data, at - 1, bits);
  }
  return length + literalLength(size - emitted);
}

/** Enters a position in the table, and returns the one that it replaces. */
function exchange(data: Uint8Array, at: number, bits: number): number {
  const hash = Math.imul(wordAt(data, at), 0x1e35a7bd) >>> (32 - bits);
  const previous = table[hash] ?? 0;
  table[hash] = at;
  return previous;
}

function wordAt(data: Uint8Array, at: number): number {
  return (data[at] ?? 0) | ((data[at + 1] ?? 0) << 8) | ((data[at + 2] ?? 0) << 16) | ((data[at + 3] ?? 0) << 24);
}

function literalLength(count: number): number {
  if (count === 0) return 0;
  return count + (count <= 60 ? 1 : count <= 256 ? 2 : 3);
}

/** One element copies 4 to 64 bytes. It takes three bytes, or two if it is short and near. */
function copyLength(offset: number, count: number): number {
  const last = ((count - 1) % 64) + 1;
  return 3 * Math.ceil(count / 64) - (last < 12 && offset < 2048 ? 1 : 0);
}
