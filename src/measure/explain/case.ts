import type { Duration, Time } from "../../kernel/time.ts";
import type { PeerState } from "../../protocols/protocol.ts";

/**
 * What a metric measured once in a run: the last arrival that was waited for, or the last change of a connection or a
 * view. Plain data.
 */
export interface Case {
  readonly time: Time;
  /** How long it took; null where only the moment counts. */
  readonly took: Duration | null;
  readonly what:
    | {
        readonly type: "arrival";
        readonly key: string;
        readonly publishedAt: Time;
        /** When the newer value was published that came instead; null: this one came. */
        readonly newerFrom: Time | null;
        readonly node: number;
        /** The node still lacked it when the run ended, which is then `time`. */
        readonly isLacking?: true;
        /** The node that the info is about; null where that does not matter. */
        readonly subject: number | null;
      }
    | { readonly type: "connection"; readonly nodes: readonly [number, number] }
    | { readonly type: "view"; readonly node: number; readonly peer: number; readonly state: PeerState };
}
