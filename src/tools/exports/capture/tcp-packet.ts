import { millisecond, type Time } from "../../../kernel/time.ts";
import type { PacketBlock, PacketBuffer } from "./packet-buffer.ts";
import { packetBlock, packetStart } from "./pcapng.ts";

export interface Address {
  /** The node's id. */
  readonly id: number;
  readonly port: number;
}

export interface TcpPacket {
  readonly from: Address;
  readonly to: Address;
  readonly time: Time;
  readonly sequence: number;
  readonly acknowledged: number;
  readonly flags: number;
  readonly payload: Buffer;
}

export const flag = { fin: 1, syn: 2, reset: 4, push: 8, ack: 16 } as const;

/**
 * Options of the usual segment, and of a SYN: largest segment 1,460, selective acknowledgements, windows in units of
 * 128 bytes. 0 where the time belongs.
 */
const usualOptions = Uint32Array.of(0x0101_080a, 0, 0).map(bigEndian);
const synOptions = Uint32Array.of(0x0204_05b4, 0x0402_080a, 0, 0, 0x0103_0307).map(bigEndian);

/**
 * A block with an IPv4 packet: 52 bytes and its payload, or 60 for a SYN, as Linux sends them. All heads consist of
 * words of four bytes, and all places are counted in them.
 */
export function tcpPacket(buffer: PacketBuffer, packet: TcpPacket): PacketBlock {
  const { from, to, time, sequence, acknowledged, flags, payload } = packet;
  const isSyn = (flags & flag.syn) !== 0;
  const options = isSyn ? synOptions : usualOptions;
  const tcpHead = 5 + options.length;
  const tcpLength = 4 * tcpHead + payload.length;
  const block = packetBlock(buffer, time, 20 + tcpLength);
  const { bytes, words } = block.chunk;
  const ip = (block.offset + packetStart) / 4;
  words[ip] = bigEndian(0x4500_0000 + 20 + tcpLength);
  // Do not fragment.
  words[ip + 1] = bigEndian(0x4000);
  words[ip + 3] = bigEndian(ipOf(from.id));
  words[ip + 4] = bigEndian(ipOf(to.id));
  // Both checksums are 0 while they are computed. 64 hops; TCP.
  words[ip + 2] = 0;
  words[ip + 2] = 0x0640 + checksum(0x0640 + sumOf(words, ip, 5)) * 0x1_0000;
  const tcp = ip + 5;
  words[tcp] = bigEndian(from.port * 0x1_0000 + to.port);
  words[tcp + 1] = bigEndian(sequence);
  words[tcp + 2] = bigEndian(acknowledged);
  // With the largest window.
  words[tcp + 3] = bigEndian((tcpHead << 28) | (flags << 16) | 0xffff);
  words[tcp + 4] = 0;
  words.set(options, tcp + 5);
  words[tcp + 5 + (isSyn ? 2 : 1)] = bigEndian(Math.floor(time / millisecond));
  bytes.set(payload, 4 * (tcp + tcpHead));
  const pseudoHead = sumOf(words, ip + 3, 2) + swapped(6) + swapped(tcpLength);
  // What follows the packet up to the next multiple of four is 0.
  words[tcp + 4] = checksum(pseudoHead + sumOf(words, tcp, (tcpLength + 3) >> 2));
  return block;
}

/** Node 1 is 10.0.0.1. */
function ipOf(id: number): number {
  return 0x0a000000 + id;
}

/**
 * RFC 1071, of a sum that `sumOf` has made: sums of 16 bits are the same in either order of bytes, but for that order.
 */
function checksum(sum: number): number {
  return ~(sum % 0xffff || 0xffff) & 0xffff;
}

/** Below 2^31, so that the engine adds integers: a packet has less than 64 KiB. */
function sumOf(words: Uint32Array, from: number, count: number): number {
  let sum = 0;
  for (let at = from; at < from + count; at++) {
    const word = words[at] ?? 0;
    sum += (word & 0xffff) + (word >>> 16);
  }
  return sum;
}

function swapped(value: number): number {
  return ((value & 0xff) << 8) | (value >> 8);
}

/** A word in the order of the network; only its lowest 32 bits count. */
function bigEndian(value: number): number {
  return (value << 24) | ((value & 0xff00) << 8) | ((value >>> 8) & 0xff00) | (value >>> 24);
}
