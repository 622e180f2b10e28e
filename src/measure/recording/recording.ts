import type { Duration, Time } from "../../kernel/time.ts";
import type { Cut } from "./cuts.ts";

/** What a recording holds besides its columns. Times are in nanoseconds from the start of the run. */
export interface RecordingHeader {
  readonly format: "gossipsim-recording/2";
  readonly scenario: string;
  readonly seed: number;
  readonly endTime: Time;
  readonly nodes: number;
  readonly sites: readonly string[];
  /** Where the sites are zones, the name of each one's region. */
  readonly siteRegions?: readonly string[];
  readonly groups: readonly string[];
  readonly releases: readonly string[];
  /** The keys of which versions were recorded. The column `versionKey` indexes this list. */
  readonly keys: readonly string[];
  readonly faults: readonly RecordedFault[];
  /** The width of the frames that sum up traffic by node and by kind. `pairFrame` is the width for pairs of nodes. */
  readonly frame: Duration;
  readonly pairFrame: Duration;
  /** What was left out to keep the recording small. */
  readonly thinned: {
    /** One in this many versions of each key is recorded, and one in `keys` keys of each prefix. */
    readonly versions: number;
    readonly keys: number;
    /** Attempts to connect that were over sooner than this are left out. */
    readonly links: Duration;
    /** How late a change of what a node knows may be shown. */
    readonly knowledge: Duration;
  };
  /** Whether the `known` columns are filled, which they are not if nodes are too many or publish no descriptors. */
  readonly hasMembership: boolean;
  /** The kinds of message of a protocol without an overlay. If absent, they are `messageKinds`. */
  readonly kinds?: readonly string[];
}

interface RecordedFault {
  readonly words: string;
  readonly from: Time;
  /** The time at which the fault ended, or null if it lasted until the end of the run. */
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
  /** An index into the header's `releases`. */
  "releaseIndex",
  "linkClient",
  "linkServer",
  "linkDialled",
  /** The time from dialling until the server took the client in, plus 1, or 0 if it never did. */
  "linkOpened",
  /** The time from dialling until the link ended, plus 1, or 0 if it lasted until the end of the run. */
  "linkEnded",
  /** An index into `linkCauses`, as `linkEnd` is into `linkEnds`. */
  "linkCause",
  "linkEnd",
  "knownTime",
  "knownNode",
  "knownCount",
  "sentBytes",
  /** The percentage of the frame for which the node's processor worked. */
  "busyPercent",
  /** The longest that a node's processor had worked without a pause, in microseconds, which bounds any wait. */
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
  /** The time from publication to expiry plus 1, or 0 if the version never expires. */
  "versionTtl",
  "versionArrivals",
  "arrivalNode",
  /** The node from which the version came, or 0 at its origin. */
  "arrivalFrom",
  /** The time from publication to arrival, in microseconds. */
  "arrivalDelayUs",
] as const;

export type ColumnName = (typeof columnNames)[number];

export type RecordingColumns = Readonly<Record<ColumnName, ArrayLike<number>>>;

/** The states of a node in a recording. A `suspended` node is down with its memory kept. */
export const nodeStates = ["down", "up", "paused", "suspended"] as const;

export const linkCauses = ["bootstrap", "forward", "tighten", "call", "policy"] as const;

/** The ways in which an attempt to connect can end; `open` means that it has not. */
export const linkEnds = ["open", "closed", "refused", "duplicate", "culled", "crashed", "failed"] as const;

export const messageKinds = [
  "request-first",
  "request-delta",
  "response-first",
  "response-delta",
  "response-ack",
  "response-forward",
] as const;
