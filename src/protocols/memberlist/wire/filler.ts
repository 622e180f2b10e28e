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
