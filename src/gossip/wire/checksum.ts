import crc32 from "crc-32";
import { encodeUtf8 } from "./utf8.ts";

/**
 * The encoded value: checksum (4 bytes, big-endian) | tag (1 byte) | data. The checksum covers the
 * key too, so a value under the wrong key is detected. An empty value is 5 bytes long.
 *
 * Rules: A.2.
 */
export function encodeValue(key: string, data: Uint8Array): Uint8Array {
  const rawBytes = new Uint8Array(headerSize + data.length);
  rawBytes[checksumSize] = bytesTag;
  rawBytes.set(data, headerSize);
  writeChecksum(rawBytes, computeChecksum(key, rawBytes));
  return rawBytes;
}

/**
 * Whether the checksum matches the key and the data. True if no checksum is set or the array is empty; false if there
 * are fewer bytes than a header has.
 */
export function verifyValue(key: string, rawBytes: Uint8Array): boolean {
  if (rawBytes.length === 0) return true;
  if (rawBytes.length < headerSize) return false;
  const checksum = readChecksum(rawBytes);
  return checksum === checksumNotSet || checksum === computeChecksum(key, rawBytes);
}

/** The data behind the header: a view, not a copy. It is empty if the header is cut short, which `verifyValue` tells. */
export function valueData(rawBytes: Uint8Array): Uint8Array {
  return rawBytes.subarray(headerSize);
}

/** Whether there is data behind the header. */
export function hasData(rawBytes: Uint8Array): boolean {
  return rawBytes.length > headerSize;
}

const checksumSize = 4;
export const headerSize = 5;
/** Tag for plain bytes, which all gossiped values have. */
const bytesTag = 3;
const checksumNotSet = 0;

/** CRC-32 (IEEE) over key, tag and data, as an unsigned number. */
function computeChecksum(key: string, rawBytes: Uint8Array): number {
  const checksum = crc32.buf(rawBytes.subarray(checksumSize), crc32.buf(encodeUtf8(key))) >>> 0;
  return checksum === checksumNotSet ? 1 : checksum;
}

function readChecksum(rawBytes: Uint8Array): number {
  let checksum = 0;
  for (let at = 0; at < checksumSize; at++) checksum = 256 * checksum + (rawBytes[at] ?? 0);
  return checksum;
}

function writeChecksum(rawBytes: Uint8Array, checksum: number): void {
  for (let at = 0; at < checksumSize; at++) rawBytes[at] = checksum >>> (24 - 8 * at);
}
