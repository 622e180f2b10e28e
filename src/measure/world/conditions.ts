import type { Time } from "../../kernel/time.ts";
import { allShares } from "../../scenario/metrics/timed-shares.ts";
import { type AccountDeadlines, deadlinesOf } from "../../scenario/timeline/deadlines.ts";
import { untimedUntil } from "../../scenario/timeline/warm-up.ts";
import type { Driver } from "../../simulation/driver.ts";
import type { Probe } from "../../simulation/trace.ts";
import { FaultLog } from "../impact/active-fault.ts";
import type { Measurements } from "../measurements.ts";
import type { Closing } from "../spread/deliveries.ts";
import { MissEvidence } from "../spread/evidence.ts";
import type { Thresholds } from "../spread/version.ts";
import { StatesProbe } from "../states/states-probe.ts";
import { boundProbe, type PathBound } from "../updates/bound.ts";
import { type KeyClasses, keyClassesOf } from "../updates/measured-keys.ts";
import { clocksProbe, type WallTime } from "./clocks.ts";
import { type DeadRoutesProbe, deadRoutesProbe } from "./dead-routes.ts";
import { queueingProbe, type SaturationProbe, saturationProbe } from "./load.ts";
import { Pace } from "./pace.ts";
import { Paths } from "./paths.ts";
import { type Reach, reachProbe } from "./reach.ts";
import { StateTable } from "./state-table.ts";

/** The circumstances under which deliveries are judged, shared by all parts of a run. */
export interface Conditions {
  /** The conditions' own probes. They go after those that use them, so that a node going down still counts as live. */
  readonly probes: readonly Probe[];
  readonly table: StateTable;
  /** The cluster of each node, by its id - 1. */
  readonly clusters: readonly number[];
  readonly bound: PathBound;
  readonly pace: Pace;
  readonly deadlines: AccountDeadlines;
  readonly keys: KeyClasses;
  readonly thresholds: Thresholds;
  /** The start of the window if that only leaves out the warm-up, and otherwise 0. */
  readonly untimedUntil: Time;
  /** The end of the run, at which an update belongs to the next period; null without a warm-up, where it counts. */
  readonly excludedEnd: Time | null;
  readonly wallTime: WallTime;
  readonly reach: Reach;
  readonly paths: Paths;
  readonly deadRoutes: Pick<DeadRoutesProbe, "separates">;
  readonly faults: FaultLog;
  readonly saturation: Pick<SaturationProbe, "isOverloaded">;
  /** The probe that compares the nodes' states, or null unless the scenario expects them to converge. */
  readonly states: StatesProbe | null;
  readonly evidence: Pick<MissEvidence, "of" | "faultsAgainst">;
  /** Whether a fault explains that a node has not heard from a live peer. */
  isOutOfReach(time: Time, node: number, peer: number): boolean;
  /** Whether a node's first start, at this time, belongs to the start of the cluster. */
  isColdStart(time: Time, node: number): boolean;
  closing(time: Time, reason: Closing["reason"]): Closing;
  measurement(): Pick<
    Measurements,
    "isSplit" | "running" | "saturated" | "overloaded" | "queueing" | "leftOverlay" | "deadRoutes"
  >;
}

export function conditionsOf(driver: Driver): Conditions {
  const { scenario } = driver;
  const pace = new Pace(driver);
  const table = new StateTable(scenario.cluster.nodes.length);
  const bounds = boundProbe(scenario);
  const reach = reachProbe(driver, table);
  const faults = new FaultLog(scenario);
  const saturation = saturationProbe(pace, table);
  const paths = new Paths(driver, reach, faults, bounds.hasLeftOverlay);
  const clocks = clocksProbe();
  const evidence = new MissEvidence(driver, paths, faults);
  const queueing = queueingProbe();
  const deadRoutes = deadRoutesProbe(scenario, paths);
  const { deadlines } = pace;
  const { nodes, start } = scenario.cluster;
  const firstDelay = nodes.reduce((least, { startDelay }) => Math.min(least, startDelay), Number.POSITIVE_INFINITY);
  return {
    probes: [
      pace,
      table,
      reach,
      faults,
      paths.probe,
      bounds,
      saturation,
      queueing,
      deadRoutes,
      ...evidence.probes,
      // Only CockroachDB's nodes and the library's read a wall clock.
      ...(driver.hasOverlay ? [clocks] : []),
    ],
    pace,
    table,
    clusters: nodes.map(({ cluster }) => cluster),
    bound: bounds.bound,
    deadlines,
    keys: keyClassesOf(scenario, driver.hasStandInApp),
    thresholds: allShares(scenario),
    untimedUntil: untimedUntil(scenario),
    excludedEnd: scenario.warmup === undefined ? null : scenario.duration,
    wallTime: clocks.wallTime,
    reach,
    paths,
    deadRoutes,
    faults,
    saturation,
    states: scenario.invariants === "converge" ? new StatesProbe(deadlinesOf(driver)) : null,
    evidence,
    // A suspicion that a cut has caused may run out after it has healed.
    isOutOfReach: (time, node, peer) => reach.wereApart(node, peer, time - deadlines.detection),
    isColdStart: (time, node) => nodes[node - 1]?.startDelay === firstDelay && time <= firstDelay + start.within,
    closing: (time, reason) => ({
      time,
      reason,
      isCutOff: reach.cutOff(reason === "down" ? time : undefined),
      isSaturated: saturation.measurement().some(({ atEnd }) => atEnd),
    }),
    measurement: () => ({
      isSplit: reach.isSplit(),
      running: reach.running(),
      saturated: saturation.measurement(),
      ...(saturation.isOverloaded() && { overloaded: true }),
      ...queueing.measurement(),
      ...deadRoutes.measurement(),
      ...(bounds.hasLeftOverlay() && { leftOverlay: true }),
    }),
  };
}
