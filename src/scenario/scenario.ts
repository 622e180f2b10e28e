import type { Duration, Time } from "../kernel/time.ts";
import type { NamedNodes } from "./cluster/node-words.ts";
import type { Cluster } from "./cluster/settings.ts";
import type { GroupRelease, ProtocolSettings } from "./cockroach/settings.ts";
import type { Expectation } from "./expect/settings.ts";
import type { Gate } from "./expect/threshold.ts";
import type { Fault } from "./faults/settings.ts";
import type { GroupHost, HostSettings } from "./host/settings.ts";
import type { GaugeSettings } from "./metrics/gauge-settings.ts";
import type { NetworkSettings } from "./network/settings.ts";
import type { CustomPolicy, HostedSettings } from "./protocol/settings.ts";
import type { WorkloadItem } from "./workload/settings.ts";

/**
 * A complete scenario: every default filled in, every name resolved, base units throughout
 * (nanoseconds, bytes, bits per second, fractions of one). A run is a pure function of it and a seed.
 */
export interface Scenario {
  readonly name: string;
  readonly description: string;
  /** Guesses that every bill repeats; absent without any. */
  readonly assumed?: readonly string[];
  /** One run per seed. */
  readonly seeds: readonly number[];
  /** Virtual length of a run, unless `stop` ends it earlier. */
  readonly duration: Duration;
  /** The first part of `duration`, in which the cluster starts; absent without one. */
  readonly warmup?: Duration;
  /** Ends a run `settle` after membership is complete and the faults are over. */
  readonly stop: { readonly when: "membership"; readonly settle: Duration; readonly timeHousekeeping?: boolean } | null;
  /** A run is abandoned after so many events. Unlike a limit on time, this ends the same runs on every machine. */
  readonly maxEvents?: number;
  readonly cluster: Cluster;
  readonly network: NetworkSettings;
  readonly host: HostSettings;
  readonly protocol: ProtocolSettings | HostedSettings;
  /** A user's policy; undefined where no node runs one. */
  readonly customPolicy?: CustomPolicy;
  readonly workload: readonly WorkloadItem[];
  /** Groups whose nodes run another release than the others, or the same with other options. */
  readonly groupReleases: readonly GroupRelease[];
  /** Groups whose hosts are larger or smaller than the others; undefined: none. */
  readonly groupHosts?: readonly GroupHost[];
  readonly faults: readonly Fault[];
  /** The indices of the faults that are written to recur without end; undefined: none. */
  readonly endlessFaults?: readonly number[];
  /** The sites and regions that faults name, for reports; undefined: none. */
  readonly faultTargets?: readonly NamedNodes[];
  readonly measure: {
    /** How long no connection may be opened, closed or refused for the network to count as settled. */
    readonly settle: Duration;
    /** Width of the bins of every series over time. */
    readonly bin: Duration;
    /** The window that metrics are restricted to, [from, to); absent: the start, and the end. */
    readonly from?: Time;
    readonly to?: Time;
    /** When a delivery or a detection counts as missed; absent: derived from the scenario. */
    readonly deadline?: Duration;
    /** Patterns of the keys whose dissemination is measured; absent: the user's keys, or all if there are none. */
    readonly keys?: readonly string[];
    readonly gauges?: readonly GaugeSettings[];
  };
  /** Bounds that the run must keep. */
  readonly expect: readonly Expectation[];
  /**
   * Whether the protocol's invariants are watched, and whether the cluster must also converge in time after its faults;
   * null: neither.
   */
  readonly invariants: "hold" | "converge" | null;
  /**
   * How far metrics may be from the recorded baseline, relative to it; the last entry that fits a metric holds. Empty:
   * exactly the same.
   */
  readonly tolerances: readonly { readonly metrics: string; readonly tolerance: number }[];
  /** The settings of the threshold check; absent without `baseline.threshold`. */
  readonly gate?: Gate;
  /** Metrics that are added to the scorecard as rows; absent without any. */
  readonly scorecard?: readonly string[];
  /** The percentages of the nodes whose times it names beyond the usual five, ascending; absent without any. */
  readonly timedShares?: readonly number[];
  /** Remarks that matter for the interpretation of the results. */
  readonly remarks: readonly string[];
  /** Those of `remarks` that say how an ambiguous overlay's file was read; absent without any. */
  readonly overlayRemarks?: readonly string[];
  /** What the overlay's file calls each node, by its id - 1. Absent where it only numbers them. */
  readonly nodeNames?: readonly string[];
  /** Absent for the present version. */
  readonly version?: 1;
  /** The settings that are left at a default which version 2 has replaced, where that may mislead; absent: none. */
  readonly oldDefaults?: readonly string[];
  /**
   * The paths that the author wrote, such as `protocol.maxHops`, in the mappings whose defaults change when code adds an
   * application. Reports leave them out.
   */
  readonly writtenFields?: readonly string[];
}
