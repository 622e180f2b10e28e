import type { CapturedPacket } from "./packets.ts";

/** A segment of TCP. */
export interface Segment {
  readonly time: bigint;
  /** Address and port. */
  readonly from: string;
  readonly to: string;
  readonly sequence: number;
  readonly isSyn: boolean;
  readonly isAck: boolean;
  /** The sender closes or resets the connection. */
  readonly isLast: boolean;
  readonly payload: Buffer;
}

/** Null for a packet of something else than TCP, or only a part of one. */
export function segmentIn(packet: CapturedPacket): Segment | null {
  try {
    const network = networkPacketIn(packet);
    return network === null ? null : tcpIn(network, packet.time);
  } catch (error) {
    // The packet is truncated.
    if (error instanceof RangeError) return null;
    throw error;
  }
}

const ipv4 = 0x0800;
const ipv6 = 0x86dd;
const vlan = 0x8100;

/** Bytes before the IP header, by link type, where these have no types of their own: BSD loopback, raw IP. */
const plainHeads: Readonly<Record<number, number>> = { 0: 4, 12: 0, 101: 0, 108: 4, 228: 0, 229: 0 };

function networkPacketIn({ linkType, data }: CapturedPacket): Buffer | null {
  const head = plainHeads[linkType];
  if (head !== undefined) return data.subarray(head);
  // Ethernet, and what Linux puts before packets of all interfaces.
  let at = { 1: 12, 113: 14, 276: 0 }[linkType];
  if (at === undefined) return null;
  while (data.readUInt16BE(at) === vlan) at += 4;
  const type = data.readUInt16BE(at);
  if (type !== ipv4 && type !== ipv6) return null;
  return data.subarray(linkType === 276 ? 20 : at + 2);
}

function tcpIn(ip: Buffer, time: bigint): Segment | null {
  const isVersion6 = ip.readUInt8(0) >> 4 === 6;
  if (ip.readUInt8(isVersion6 ? 6 : 9) !== 6) return null;
  const addresses = isVersion6 ? [ip.subarray(8, 24), ip.subarray(24, 40)] : [ip.subarray(12, 16), ip.subarray(16, 20)];
  const [source = "", target = ""] = addresses.map((address) => address.toString("hex"));
  const length = isVersion6 ? 40 + ip.readUInt16BE(4) : ip.readUInt16BE(2);
  // The length is 0 when the network card segments the packet later (offloading).
  const tcp = ip.subarray(isVersion6 ? 40 : (ip.readUInt8(0) & 15) * 4, length === 0 ? ip.length : length);
  const flags = tcp.readUInt8(13);
  return {
    time,
    from: `${source}:${tcp.readUInt16BE(0)}`,
    to: `${target}:${tcp.readUInt16BE(2)}`,
    sequence: tcp.readUInt32BE(4),
    isSyn: (flags & 2) !== 0,
    isAck: (flags & 16) !== 0,
    isLast: (flags & 5) !== 0,
    payload: tcp.subarray((tcp.readUInt8(12) >> 4) * 4),
  };
}
