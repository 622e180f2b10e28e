import type { Duration } from "../../kernel/time.ts";
import type { Observation } from "../stats/statistics.ts";

/** What a fault did to the cluster. */
export interface FaultImpact {
  /** The fault's index in the scenario. A fault that recurs, or goes from node to node, is the source of several. */
  readonly source: number;
  /** The nodes that the fault hit; none for a fault of the network. */
  readonly nodes: readonly number[];
  readonly detection: FaultDetection;
  /** The detection by `members()`, for library nodes, whose `detection` is that by connections. */
  readonly byMembers?: FaultDetection;
  /** The nodes that the fault cut off, or null if the live nodes stayed connected. */
  readonly cutOff: CutOff | null;
  /** Steady payload bytes per second before the source first struck and after this fault, or null if not steady. */
  readonly traffic: BeforeAndAfter;
  /** Traffic before and after the fault, steady or not. */
  readonly observedTraffic: BeforeAndAfter;
  /** Wire bytes per second in the spans of `observedTraffic`, and in between. */
  readonly wire: BeforeAndAfter & {
    /** The rate over the bins that the fault touches, or null if it touches none. */
    readonly during: number | null;
    /** The rate from the first time that the fault's source struck until this fault's end, as for a rolling restart. */
    readonly sinceFirst: number | null;
  };
  /** Set if a recurring item of the workload began between the two spans, whose rates then say nothing of the fault. */
  readonly workloadGrew?: true;
  /** Whether the cluster settled only after later faults, which then have their share in the values `after`. */
  readonly includesLater: boolean;
  /** The 75th percentile of the time to reach all nodes, over the versions published in the spans of `traffic`. */
  readonly spread: BeforeAndAfter & {
    /** Whether updates are as fast as before. Null with nothing to compare, or too few versions to rule out chance. */
    readonly recovered: boolean | null;
    /** How many versions live nodes have lacked since the fault. Absent if there are none, or no more than usual. */
    readonly incomplete?: number;
  };
}

/** The cluster before, during and after all faults. Updates are timed to all nodes; null means nothing to measure. */
export interface AroundFaults {
  /** The upper quartile of the update times, in the steady states before the first fault and after the last. */
  readonly updateTime: BeforeAndAfter;
  /** Wire bytes per second before the first fault; null unless that rate was steady. */
  readonly wireRateBefore: number | null;
  /** The longest time until the peers had dropped the nodes that a fault made unreachable. */
  readonly noticed: Observation | null;
  /** The longest time until running nodes had closed the connections that a fault severed. */
  readonly closed: Observation | null;
  /** The most nodes that were cut off at once; null for a protocol without lasting connections. */
  readonly cutOff: number | null;
  /** The time of the slowest update that was under way between the start of the first fault and the end of the last. */
  readonly slowestUpdate: Observation | null;
  /** Wire bytes per second in the fullest bin, from the start of the first fault until it was noticed and repaired. */
  readonly peakWireRate: number | null;
  /** The time from the end of a fault until the updates that were under way then had arrived. */
  readonly backlog: Observation | null;
  /** The median time to 99 % of the nodes, in the span of the steady rates with which the run ends. */
  readonly medianAfter: Observation | null;
}

export interface BeforeAndAfter {
  readonly before: number | null;
  readonly after: number | null;
}

export interface FaultDetection {
  /** Whether the fault makes connections useless, or only worse. */
  readonly severs: boolean;
  /** The number of open connections that the fault hit. */
  readonly connections: number;
  /**
   * The time until running nodes had closed all connections that the fault hit or, with `by`, had dropped the nodes
   * beyond it. Null if that did not happen while the fault lasted.
   */
  readonly time: Duration | null;
  /** Set unless connections were followed: whether the fault showed in the views. */
  readonly by?: "views" | "nothing";
}

/** The detections of a fault by member lists and by connections, as far as it severed either. */
export function detectionsOf({ detection, byMembers = detection }: FaultImpact): Record<Reaction, FaultDetection[]> {
  return {
    noticed: detection.severs && byMembers.by === "views" ? [byMembers] : [],
    closed: detection.severs && detection.connections > 0 ? [detection] : [],
  };
}

export type Reaction = "noticed" | "closed";

/** Running nodes outside the largest component of the connections that work. */
export interface CutOff {
  /** The most nodes that were cut off at once. */
  readonly nodes: number;
  /** The longest unbroken time for which any node was cut off. */
  readonly longest: Duration;
  /** The nodes that were still cut off at the end of the run; then `longest` is a lower bound. */
  readonly atEnd: readonly number[];
}

/** Dissemination has recovered if at most this factor slower; a new overlay alone may add a hop to two or three. */
export const timeTolerance = 1.5;

/** Traffic has recovered if it is within this factor of its earlier rate, either way. */
export const bytesTolerance = 1.25;
