import type { Area } from "../../../src/report/compare/attribution.ts";

/** A small change to the program that somebody could really make. */
export interface ProgramChange {
  readonly name: string;
  /** The built file that it changes, and how. */
  readonly file: string;
  readonly from: string;
  readonly to: string;
  /** The metric that has to move, and which way. */
  readonly metric: string;
  readonly direction: "better" | "worse";
  /** Where a reviewer has to find it: the first of this area begins with one of these, by default `metric`. */
  readonly area: Area;
  readonly components?: readonly string[];
}

const versions = "gossip/releases/versions.js";

export const programChanges: readonly ProgramChange[] = [
  {
    name: "one byte more in each info",
    file: "gossip/wire/checksum.js",
    from: "const headerSize = 5;",
    to: "const headerSize = 6;",
    metric: "bytes.infos",
    direction: "worse",
    area: "bytes",
  },
  {
    name: "address in the first request only",
    file: versions,
    from: 'identity: "every-request"',
    to: 'identity: "first-request"',
    metric: "bytes.identity",
    direction: "better",
    area: "bytes",
  },
  {
    name: "no ratchet: senders forget what they sent",
    file: versions,
    from: 'resend: ["ratchet",',
    to: 'resend: ["replace",',
    metric: "bytes.infos",
    direction: "worse",
    area: "bytes",
  },
  {
    name: "only those stamps that changed",
    file: versions,
    from: 'highWaterStamps: "full"',
    to: 'highWaterStamps: "delta"',
    metric: "bytes.stamps",
    direction: "better",
    area: "bytes",
  },
  {
    name: "one byte more in each node id of an envelope",
    file: "gossip/wire/messages.js",
    from: "return nodeId === 0 ? 0 : 1 + varintLength(nodeId);",
    to: "return nodeId === 0 ? 0 : 2 + varintLength(nodeId);",
    metric: "bytes.envelope",
    direction: "worse",
    area: "bytes",
  },
  {
    name: "one byte more of framing around each message",
    file: "network/tcp/overhead.js",
    from: "const grpcPrefix = 5;",
    to: "const grpcPrefix = 6;",
    metric: "wire.framing",
    direction: "worse",
    area: "wire",
  },
  {
    name: "senders wait 10 ms for more to send along",
    file: versions,
    from: "batchDelay: 0",
    to: "batchDelay: 10_000_000",
    metric: "dissemination.t50.p50",
    direction: "worse",
    area: "time",
    components: ["dissemination."],
  },
  {
    name: "one hop more before a distant node is dialled",
    file: versions,
    from: "maxHops: 5",
    to: "maxHops: 6",
    metric: "hops.mean",
    direction: "worse",
    area: "overlay",
    components: ["connections.", "hops."],
  },
];
