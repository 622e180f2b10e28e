import type { Duration, Time } from "../../kernel/time.ts";
import type { PeerState } from "../../protocols/protocol.ts";

/** One thing that a metric measured: the last awaited arrival, or the last change of a connection or a view. */
export interface Case {
  readonly time: Time;
  /** How long the case took, or null if only its moment counts. */
  readonly took: Duration | null;
  readonly what:
    | {
        readonly type: "arrival";
        readonly key: string;
        readonly publishedAt: Time;
        /** The publication time of the newer value that came instead, or null if this value came. */
        readonly newerFrom: Time | null;
        readonly node: number;
        /** Set if the node still lacked the value when the run ended, which is then `time`. */
        readonly isLacking?: true;
        /** The node that the info is about; null where that does not matter. */
        readonly subject: number | null;
      }
    | { readonly type: "connection"; readonly nodes: readonly [number, number] }
    | { readonly type: "view"; readonly node: number; readonly peer: number; readonly state: PeerState };
}
