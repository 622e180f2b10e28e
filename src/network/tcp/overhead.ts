import { mtu } from "../fabric/mtu.ts";

/**
 * What a transport adds to a message, in bytes at the IP layer, and what its handshakes, heartbeats and
 * acknowledgements cost.
 *
 * Sources: gRPC over HTTP/2 (5-byte message prefix; 9-byte DATA frame header, frames of at most 16,384 bytes, RFC 9113
 * 4.1 and 4.2; RST_STREAM 13 bytes); TCP over IPv4 with the timestamp option, 52 bytes a segment, 60 for SYN, 1,448
 * bytes of payload in a 1,500-byte packet; TLS 1.3 records, 22 bytes each, of at most 16,384 bytes (RFC 8446 5.1 and
 * 5.2). A heartbeat of about 80 bytes each way is what captures of the original show. Ethernet headers are not counted.
 */
export interface Overhead {
  /** gRPC and HTTP/2 around a message of this many bytes. */
  framing(bytes: number): number;
  /** TLS records around this many bytes. */
  tls(bytes: number): number;
  /** TCP/IP headers of the segments for this many bytes. */
  headers(bytes: number): number;
  /** Added to the first message of a stream. */
  readonly openStream: number;
  readonly endStream: PacketCost;
  readonly reset: PacketCost;
  /** A packet that carries only an acknowledgement; 0 when these are not counted. */
  readonly acknowledgement: number;
  /** Round trips before the first stream can open. */
  readonly handshake: readonly { readonly there: PacketCost; readonly back: PacketCost }[];
  readonly heartbeat: PacketCost;
}

/** A packet of the transport's own. A packet without a payload, such as a SYN, counts as content as a whole. */
export interface PacketCost {
  readonly content: number;
  readonly tls: number;
  readonly headers: number;
}

export function bytesOf({ content, tls, headers }: PacketCost): number {
  return content + tls + headers;
}

/** Which bytes are counted. What is not counted costs no bytes, but its round trips take place. */
export interface Counted {
  readonly kind: "none" | "grpc" | "grpc-tls";
  /** TCP/IP headers, and packets that consist of nothing else: SYN, reset, acknowledgements. */
  readonly headers?: boolean;
  readonly acknowledgements?: boolean;
  /** All that opens and ends connections and streams. */
  readonly handshakes?: boolean;
  readonly heartbeats?: boolean;
}

const segmentHeaders = 52;
export const segmentPayload = mtu - segmentHeaders;
/** The largest segment. Of two of these at least one is acknowledged at once. */
export const fullSegment = mtu;
const syn = 60;
const grpcPrefix = 5;
const frameHeader = 9;
const framePayload = 16_384;
const tlsRecord = 22;
const tlsPayload = 16_384;
const heartbeatContent = 80;
/** RFC 9113 6.7. */
const pingFrame = frameHeader + 8;

/** HTTP/2 connection preface (24 bytes) and an empty SETTINGS frame. */
const preface = 24 + frameHeader;
/** HEADERS frame of a gRPC call: method, path, content type, user agent, mostly from HPACK's static table. */
const streamHeaders = frameHeader + 100;

export const noCost: PacketCost = { content: 0, tls: 0, headers: 0 };

/** How many segments these wire bytes are. A packet without counted bytes is one, too. */
export function segmentsOf(bytes: number): number {
  return Math.max(1, Math.ceil(bytes / fullSegment));
}

/** `ping`: whether heartbeats after the first are gRPC calls, or HTTP/2 PING frames. */
export function overheadOf(counted: Counted, ping: "call" | "frame" = "call"): Overhead {
  const { kind, acknowledgements = true, handshakes = true, heartbeats = true } = counted;
  if (kind === "none") return none;
  const isEncrypted = kind === "grpc-tls";
  const headersOf = (counted.headers ?? true) ? segmentHeaders : 0;
  const tls = (bytes: number) => (isEncrypted ? tlsRecord * Math.ceil(bytes / tlsPayload) : 0);
  const headers = (bytes: number) => headersOf * Math.ceil(bytes / segmentPayload);
  const packet = (content: number): PacketCost => ({
    content,
    tls: tls(content),
    headers: headers(content + tls(content)),
  });
  const bare = (bytes: number): PacketCost => (headersOf > 0 ? { content: bytes, tls: 0, headers: 0 } : noCost);
  // These sizes include the records of the TLS handshake.
  const plain = (content: number): PacketCost => ({ content, tls: 0, headers: headers(content) });
  const roundTrips = [
    { there: bare(syn), back: bare(syn) },
    // One more round trip: ClientHello, then the server's certificate and Finished (about 2 kB with a chain of two).
    ...(isEncrypted ? [{ there: plain(300), back: plain(2_000) }] : []),
    // The first heartbeat, which the original's RPC layer waits for.
    { there: packet(preface + streamHeaders + heartbeatContent), back: packet(preface + heartbeatContent) },
  ];
  return {
    framing: (bytes) => grpcPrefix + frameHeader * Math.ceil((bytes + grpcPrefix) / framePayload),
    tls,
    headers,
    openStream: handshakes ? streamHeaders : 0,
    endStream: handshakes ? packet(frameHeader + 4) : noCost,
    reset: handshakes ? bare(segmentHeaders) : noCost,
    acknowledgement: acknowledgements ? headersOf : 0,
    handshake: handshakes ? roundTrips : roundTrips.map(() => ({ there: noCost, back: noCost })),
    heartbeat: heartbeats ? packet(ping === "call" ? heartbeatContent : pingFrame) : noCost,
  };
}

/** For what has been framed already: only TCP/IP is added to it. */
export const bareTcp: Overhead = {
  framing: () => 0,
  tls: () => 0,
  headers: (bytes) => segmentHeaders * Math.ceil(bytes / segmentPayload),
  openStream: 0,
  endStream: { content: 0, tls: 0, headers: segmentHeaders },
  reset: { content: segmentHeaders, tls: 0, headers: 0 },
  acknowledgement: segmentHeaders,
  handshake: [{ there: { content: syn, tls: 0, headers: 0 }, back: { content: syn, tls: 0, headers: 0 } }],
  heartbeat: noCost,
};

/** TCP without gRPC or TLS on top of it; `kind` only says whether anything is counted. */
export function plainOverheadOf(counted: Counted): Overhead {
  if (counted.kind === "none") return none;
  const { headers = true, acknowledgements = true, handshakes = true } = counted;
  const uncounted = { endStream: noCost, reset: noCost, handshake: [{ there: noCost, back: noCost }] };
  return {
    ...bareTcp,
    ...(headers && handshakes ? {} : uncounted),
    ...(headers ? {} : { headers: none.headers }),
    acknowledgement: headers && acknowledgements ? segmentHeaders : 0,
  };
}

const none: Overhead = {
  framing: () => 0,
  tls: () => 0,
  headers: () => 0,
  openStream: 0,
  endStream: noCost,
  reset: noCost,
  acknowledgement: 0,
  handshake: [],
  heartbeat: noCost,
};
