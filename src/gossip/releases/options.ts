import type { Dialect } from "../info.ts";
import type { DescriptorFields } from "../wire/descriptors.ts";

/**
 * Everything in which the protocols of two nodes can differ: the options that a scenario can set, and those that follow
 * from the release.
 */
export type GossipOptions = ProtocolOptions & ReleaseRules;

/**
 * The protocol options that a scenario may set. Durations in nanoseconds; Infinity switches an interval off.
 * versions.ts has the values of each release, and the scenario schema a field for each option.
 *
 * Rules: F; ../README.md lists the rules that each option governs.
 */
export interface ProtocolOptions {
  /** A node farther away than this is connected to directly (M3). */
  readonly maxHops: number;
  /** Minimum of the limit on connections, in each direction (N5). */
  readonly minPeers: number;
  /** Which root of the cluster size limits the connections in each direction (N5). */
  readonly peersRoot: number;
  /**
   * Whether what was sent over a stream counts as known there, or only what the peer's last message says (V3, V6, L4).
   */
  readonly resend: "ratchet" | "replace";
  /** Whether each message carries all stamps or those that changed since the last one on its stream. */
  readonly highWaterStamps: "full" | "delta";
  /** Whether each Request carries address and cluster id or the first of a stream only. */
  readonly identity: "every-request" | "first-request";
  /** Whether the first delta in each direction carries all node descriptors, so that distances come out right (S7). */
  readonly startMarkers: boolean;
  /** Whether a client waits for its first Response (or 1 s) before it sends infos (L3). */
  readonly firstSend: "after-reply" | "at-once";
  /** Whether a server's first Response goes out even when it carries nothing (V3). */
  readonly emptyFirstReply: boolean;
  /** How often a node publishes the list of its clients (M6). */
  readonly clientsInterval: number;
  readonly clientsTtl: number;
  /** How often a node checks whether it is cut off (M5). */
  readonly stallInterval: number;
  /** Pause between two dials of the bootstrap loop (T1). */
  readonly bootstrapInterval: number;
  /** How often a full node drops its least useful connection (M4). */
  readonly cullInterval: number;
  /** Relative half-width of the jitter on the cull and stall intervals (M1). */
  readonly jitter: number;
  /** How long a sender waits after a wake-up for more to send. */
  readonly batchDelay: number;
  /** Pause after a search for distant nodes that found none. */
  readonly tightenInterval: number;
  /** By how many the limit of incoming connections exceeds that of outgoing ones. */
  readonly incomingSlack: number;
  /** Whether callbacks run on unchanged values only when registered as redundant, or always (K3). */
  readonly callbacks: "changed-or-redundant" | "all";
  /** Whether all callbacks of a node wait for one worker, or each registration has its own (K4). */
  readonly callbackWorkers: "one" | "per-registration";
  /**
   * What follows a failed dial (L1). True: a pause. `probe`: dials fail until a probe has connected. False: nothing.
   */
  readonly dialBreaker: boolean | "probe";
}

/** What changed between releases and no scenario sets. */
export interface ReleaseRules {
  /** How timestamps are encoded (A.1). */
  readonly dialect: Dialect;
  /** Whether looking up an expired info deletes it (S3). */
  readonly deletesOnGet: boolean;
  /** Whether a node may find itself to be the most distant one (S9). */
  readonly ownMayBeDistant: boolean;
  /** Whether own infos that come back set the clock (S5). */
  readonly ratchetsClock: boolean;
  /** Whether a node without connections is stalled even when gossip has told it no other address (Q1). */
  readonly stallsAlone: boolean;
  /** Whether the jitter of the cull and stall intervals is drawn for each interval, or once per process (M1). */
  readonly redrawsIntervals: boolean;
  readonly descriptorTtl: number;
  /** The fields of node and store descriptors. */
  readonly descriptorFields: DescriptorFields;
  /** Whether a node whose address another one has taken over counts as removed, or stays (D4). */
  readonly addressReuse: "erase" | "keep";
  /** Which addresses are dialled without a check that their names resolve (T2, L2); by default none. */
  readonly dialsUnresolved?: "bootstrap" | "all";
}
