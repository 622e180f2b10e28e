import { Random } from "../../../kernel/random.ts";

// The simulator knows only the length of values, metadata and the ends of names. Their content matters for compression
// alone.

/** Bytes that do not compress, and are the same for the same label. */
export function fillerBytes(label: string, length: number): Uint8Array {
  const random = new Random(label);
  const bytes = new Uint8Array(length);
  for (let at = 0; at < length; at++) bytes[at] = random.uniform() * 256;
  return bytes;
}

/** Random hexadecimal digits. */
export function fillerText(label: string, length: number): string {
  return Array.from(fillerBytes(label, length), (byte) => (byte % 16).toString(16)).join("");
}

const noiseStarts = 262_144;
let pool: Uint8Array = new Uint8Array(0);

/** Like `fillerBytes`, but a view of one pool, for messages too large to fill each time. It must not be changed. */
export function noise(seed: number, length: number): Uint8Array {
  // A step near the golden ratio keeps the views of neighbouring seeds far apart.
  const start = (seed * 162_013) % noiseStarts;
  if (start + length > pool.length) pool = fillerBytes("noise", noiseStarts + 2 * length);
  return pool.subarray(start, start + length);
}

export function fillerUuid(label: string): string {
  return fillerText(label, 32).replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}
