import type { Duration } from "../../kernel/time.ts";

/** A callback of each node for new infos. */
export interface CallbackSettings {
  /** A pattern in which `*` stands for anything. */
  readonly keys: string;
  /** For how long a call keeps its worker busy; the node's processor goes on meanwhile. */
  readonly duration: Duration;
  /** Another duration for infos that were published longer than `after` ago; null: all calls take the same time. */
  readonly late: { readonly after: Duration; readonly duration: Duration } | null;
}

export interface HostSettings {
  /** What one node's processor spends. */
  readonly processing: {
    /** On each message, sent or received, and on each info in it. */
    readonly message: Duration;
    readonly info: Duration;
    /** Processor time for each wake-up of one of the node's loops. */
    readonly wakeUp: Duration;
    /** Until a loop that is woken has a thread, on average; exponentially distributed. */
    readonly wakeDelay: Duration;
    /** Until a stream has opened, on either side, and the relative half-width of its uniform variation. */
    readonly stream: Duration;
    readonly streamSpread: number;
  };
  /** Whether each node has a processor of its own, or all take turns on one. */
  readonly processor: "own" | "shared";
  /** How many things a processor does at a time; undefined: one. */
  readonly cores?: number;
  /**
   * The order in which a processor handles pending work: first come, first served, or roughly like one thread of Go's
   * runtime.
   */
  readonly order: "arrival" | "go";
  /** What else each node does when infos change. */
  readonly callbacks: readonly CallbackSettings[];
  /** Share of new streams whose first Request is handled before the first Response is prepared (protocol rule V2). */
  readonly receiverFirst: number;
  /** Share of refused clients that still send their infos first; undefined: those that are faster than the refusal. */
  readonly refusedSends?: number;
  /** Whether a node that comes back still has the addresses it knew (protocol rules H1 to H4). */
  readonly persistAddresses: boolean;
}

/** The hosts of a group where they differ from those of the others. */
export interface GroupHost {
  readonly group: string;
  /** Bits per second of its access link; what is undefined is as everywhere. */
  readonly rates: { readonly up?: number; readonly down?: number };
  readonly processing: HostSettings["processing"];
}
