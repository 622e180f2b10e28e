/**
 * The settings of the regional policy. Durations in nanoseconds.
 *
 * Rules: R1 to R6 (their numbers).
 */
export interface RegionalSettings {
  /**
   * The least time between two deltas from a root into its region; 60 % of it in a cluster of one region. Longer is
   * cheaper and slower.
   */
  readonly rootDelay: number;
  /** How many children a node has in its region's tree. */
  readonly treeFanout: number;
  /**
   * After how long a silent peer is bypassed, and an info that a region lacks is relayed. The policy's other timers are
   * parts or multiples of it.
   */
  readonly linkTimeout: number;
}

export const regionalDefaults: RegionalSettings = {
  rootDelay: 50_000_000,
  treeFanout: 4,
  linkTimeout: 900_000_000,
};

/** The least and the most of each. */
export const regionalRanges = {
  rootDelay: [0, 1_000_000_000],
  treeFanout: [2, 16],
  linkTimeout: [100_000_000, 10_000_000_000],
} as const satisfies Record<keyof RegionalSettings, readonly [number, number]>;
