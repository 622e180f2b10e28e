import type { Duration } from "../../kernel/time.ts";
import type { Observation } from "../stats/statistics.ts";

/** What a fault did to the cluster. */
export interface FaultImpact {
  /** Index into the scenario's faults. One that recurs, or goes from node to node, is the source of several. */
  readonly source: number;
  /** The nodes that it hit; none for a fault of the network. */
  readonly nodes: readonly number[];
  readonly detection: FaultDetection;
  /** Null: the live nodes stayed connected. */
  readonly cutOff: CutOff | null;
  /**
   * Payload bytes per second in steady state, before the source first struck and after this fault. Null: the run shows
   * no steady rate there.
   */
  readonly traffic: BeforeAndAfter;
  /** Traffic before and after the fault, steady or not. Absent from reports before 0.3.0. */
  readonly observedTraffic?: BeforeAndAfter;
  /** Wire bytes per second in the spans of `observedTraffic`, and in between. Absent from reports before 0.5.0. */
  readonly wire?: BeforeAndAfter & {
    /** Over the bins that the fault touches; null for none. */
    readonly during: number | null;
    /** The same from the first time that its source struck, as for a whole rolling restart. */
    readonly sinceFirst: number | null;
  };
  /** Set if a recurring item of the workload began between the two spans, whose rates then say nothing of the fault. */
  readonly workloadGrew?: true;
  /** Whether the cluster settled only after later faults, which then have their share in the values `after`. */
  readonly includesLater: boolean;
  /** The 75th percentile of the time to all nodes, over the versions published in the same two spans. */
  readonly spread: BeforeAndAfter & {
    /** Null: there is nothing to compare, or too few versions to tell a slowdown from chance. */
    readonly recovered: boolean | null;
    /** The versions that live nodes have lacked since the fault. Absent if there are none, or no more than usual. */
    readonly incomplete?: number;
  };
}

/** The cluster before, during and after all faults of a run. Updates are timed to all nodes. Null: there was nothing to measure. */
export interface AroundFaults {
  /** The upper quartile of the update times, in the steady states before the first fault and after the last. */
  readonly updateTime: BeforeAndAfter;
  /** Wire bytes per second before the first fault; null unless that rate was steady. */
  readonly wireRateBefore: number | null;
  /** How long the nodes took to notice a fault, as `FaultDetection.time`. */
  readonly noticed: Observation | null;
  /** The most nodes that were cut off at once; null for a protocol without lasting connections. */
  readonly cutOff: number | null;
  /** The time of the slowest update that was under way between the start of the first fault and the end of the last. */
  readonly slowestUpdate: Observation | null;
  /** Wire bytes per second in the fullest bin, from the start of the first fault until the cluster had recovered. */
  readonly peakWireRate: number | null;
  /** From the end of a fault until the updates that were under way then had arrived. */
  readonly backlog: Observation | null;
}

export interface BeforeAndAfter {
  readonly before: number | null;
  readonly after: number | null;
}

export interface FaultDetection {
  /** Whether the fault makes connections useless, or only worse. */
  readonly severs: boolean;
  /** The open connections that it hit. */
  readonly connections: number;
  /**
   * Until running nodes had closed all of them; if it does not sever, until the first one broke. Null: not while the
   * fault lasted.
   */
  readonly time: Duration | null;
  /** Only without an overlay, and then `cutOff` is not measured. By `views`, `time` is as `ViewWatch` defines it. */
  readonly by?: "views" | "nothing";
}

/** Running nodes outside the largest component of the connections that work. */
export interface CutOff {
  /** The most at once. */
  readonly nodes: number;
  /** The longest time in one piece for which there were any. */
  readonly longest: Duration;
  /** The nodes that were still cut off at the end of the run; then `longest` is a lower bound. */
  readonly atEnd: readonly number[];
}

/**
 * Dissemination has recovered if it takes at most this factor longer; a new overlay alone may add a hop to two or
 * three.
 */
export const timeTolerance = 1.5;

/** Traffic has recovered if it is within this factor, either way. */
export const bytesTolerance = 1.25;
