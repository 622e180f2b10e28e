import { mtu } from "../fabric/mtu.ts";

// UDP over IPv4 without options (RFC 768, RFC 791). Ethernet headers are not counted.
const udpHeader = 8;
const ipHeader = 20;

/** The most that an IP packet's 16-bit length leaves for a datagram's payload. */
export const maxDatagramBytes = 65_535 - ipHeader - udpHeader;

/** How many IP packets carry a payload: one up to 1,472 bytes. */
export function fragmentsOf(bytes: number): number {
  return Math.ceil((bytes + udpHeader) / (mtu - ipHeader));
}

/** Each fragment has an IP header, and only the first the UDP header. */
export function udpHeadersOf(bytes: number): number {
  return udpHeader + ipHeader * fragmentsOf(bytes);
}
