import type { Duration, Time } from "../../kernel/time.ts";
import type { Cut } from "./cuts.ts";

/** What a recording says beside its columns. Times in nanoseconds from the start of the run. */
export interface RecordingHeader {
  readonly format: "gossipsim-recording/2";
  readonly scenario: string;
  readonly seed: number;
  readonly endTime: Time;
  readonly nodes: number;
  readonly sites: readonly string[];
  readonly groups: readonly string[];
  readonly releases: readonly string[];
  /** Keys of which versions were recorded, by index. */
  readonly keys: readonly string[];
  readonly faults: readonly RecordedFault[];
  /**
   * Width of the frames over which traffic is summed up: that of nodes and message kinds, and that of pairs of nodes.
   */
  readonly frame: Duration;
  readonly pairFrame: Duration;
  /** What was left out to keep the recording small. */
  readonly thinned: {
    /** One version in so many of each key, and one key in so many of each prefix, can be followed. */
    readonly versions: number;
    readonly keys: number;
    /** Attempts to connect that were over sooner than this are left out. */
    readonly links: Duration;
    /** How late a change of what a node knows may be shown. */
    readonly knowledge: Duration;
  };
  /** False where nodes are too many to follow what each knows, or publish no descriptors. */
  readonly hasMembership: boolean;
  /** The kinds of message of a protocol without an overlay; absent: `messageKinds`. */
  readonly kinds?: readonly string[];
}

export interface RecordedFault {
  readonly words: string;
  readonly from: Time;
  /** Null: it lasts until the end of the run. */
  readonly to: Time | null;
  readonly cuts: readonly Cut[];
}

/**
 * The columns of a recording. Those of one table begin with its name and are equally long.
 *
 * | table    | one row for each                          |
 * | -------- | ----------------------------------------- |
 * | node     | node, by id - 1                           |
 * | site     | site; its place in the plane, 0 … 10,000  |
 * | life     | change of a node's state                  |
 * | release  | change of the release that a node runs     |
 * | link     | attempt of a node to connect to another   |
 * | known    | change of how many nodes a node knows     |
 * | sent     | frame and node: payload bytes            |
 * | busy     | frame and node                            |
 * | kind     | frame and message kind                    |
 * | hop      | frame: fresh infos that arrived           |
 * | pair     | directed pair of nodes                    |
 * | load     | frame and directed pair with traffic      |
 * | age      | end of a bin                              |
 * | version  | recorded version of a key                 |
 * | arrival  | node that took in a version; by version   |
 */
export const columnNames = [
  "nodeSite",
  "nodeGroup",
  "siteX",
  "siteY",
  "lifeTime",
  "lifeNode",
  "lifeState",
  "releaseTime",
  "releaseNode",
  /** Index into `releases`. */
  "releaseIndex",
  "linkClient",
  "linkServer",
  "linkDialled",
  /** From dialling until the server took the client in, plus 1; 0: it did not. */
  "linkOpened",
  /** From dialling until the end, plus 1; 0: it was there at the end of the run. */
  "linkEnded",
  /** Index into `linkCauses` and `linkEnds`. */
  "linkCause",
  "linkEnd",
  "knownTime",
  "knownNode",
  "knownCount",
  "sentBytes",
  /** Share of the frame for which the node's processor worked. */
  "busyPercent",
  /** Microseconds that a node's processor had worked without a pause, at most: nothing has waited for longer. */
  "backlogUs",
  "kindBytes",
  "kindMessages",
  "hopCount",
  "hopSum",
  "hopMax",
  "pairFrom",
  "pairTo",
  "pairMessages",
  "loadPair",
  "loadFrame",
  "loadBytes",
  "ageTime",
  /** The mean age of stored values, in microseconds. */
  "ageMeanUs",
  "versionKey",
  "versionOrigin",
  "versionTime",
  /** From publication until it expires, plus 1; 0: never. */
  "versionTtl",
  "versionArrivals",
  "arrivalNode",
  /** 0 at the origin. */
  "arrivalFrom",
  /** Microseconds from the publication on. */
  "arrivalDelayUs",
] as const;

export type ColumnName = (typeof columnNames)[number];

export type RecordingColumns = Readonly<Record<ColumnName, ArrayLike<number>>>;

/** `suspended`: down with its memory kept. */
export const nodeStates = ["down", "up", "paused", "suspended"] as const;

export const linkCauses = ["bootstrap", "forward", "tighten", "call", "policy"] as const;

/** How an attempt to connect ended; `open`: it did not. */
export const linkEnds = ["open", "closed", "refused", "duplicate", "culled", "crashed", "failed"] as const;

export const messageKinds = [
  "request-first",
  "request-delta",
  "response-first",
  "response-delta",
  "response-ack",
  "response-forward",
] as const;
