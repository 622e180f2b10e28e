import { epoch } from "../../../gossip/stamp.ts";
import type { Time } from "../../../kernel/time.ts";
import type { PacketBlock, PacketBuffer } from "./packet-buffer.ts";

/** Link type of packets that begin with their IP header. */
const rawIp = 101;

/** Nanoseconds, as a power of ten. */
const resolution = 9;

/** The beginning of a pcapng file with one interface (draft-ietf-opsawg-pcapng). */
export function fileHead(): Buffer {
  const section = Buffer.alloc(16);
  section.writeUInt32LE(0x1a2b3c4d, 0);
  // Version 1.0, and a length that is not known.
  section.writeUInt16LE(1, 4);
  section.writeBigInt64LE(-1n, 8);
  const network = Buffer.alloc(20);
  network.writeUInt16LE(rawIp, 0);
  // if_tsresol, then the end of the options.
  network.writeUInt16LE(9, 8);
  network.writeUInt16LE(1, 10);
  network.writeUInt8(resolution, 12);
  return Buffer.concat([block(0x0a0d0d0a, section), block(1, network)]);
}

/** Where the packet begins in its block. */
export const packetStart = 28;

const two32 = 0x1_0000_0000;
const epochHigh = Number(epoch >> 32n);
const epochLow = Number(epoch & 0xffffffffn);

/** A block for a packet of so many bytes, which is yet to be filled in. */
export function packetBlock(buffer: PacketBuffer, time: Time, packetLength: number): PacketBlock {
  const length = 32 + 4 * Math.ceil(packetLength / 4);
  const block = buffer.take(time, length);
  const { words } = block.chunk;
  const at = block.offset / 4;
  const low = epochLow + (time % two32);
  words[at] = 6;
  words[at + 1] = length;
  words[at + 2] = 0;
  words[at + 3] = epochHigh + Math.floor(time / two32) + (low >= two32 ? 1 : 0);
  words[at + 4] = low % two32;
  words[at + 5] = packetLength;
  words[at + 6] = packetLength;
  // The packet may end before the word does.
  words[at + length / 4 - 2] = 0;
  words[at + length / 4 - 1] = length;
  return block;
}

function block(type: number, content: Buffer): Buffer {
  const length = content.length + 12;
  const whole = Buffer.alloc(length);
  whole.writeUInt32LE(type, 0);
  whole.writeUInt32LE(length, 4);
  content.copy(whole, 8);
  whole.writeUInt32LE(length, length - 4);
  return whole;
}
