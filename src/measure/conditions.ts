import type { Time } from "../kernel/time.ts";
import type { Driver } from "../simulation/driver.ts";
import type { Probe } from "../simulation/trace.ts";
import { boundProbe, type PathBound } from "./bound.ts";
import { type AccountDeadlines, deadlinesOf } from "./deadlines.ts";
import type { Measurements } from "./measurements.ts";
import { reachProbe } from "./reach.ts";
import { saturationProbe } from "./saturation.ts";
import type { Closing } from "./spread/deliveries.ts";

/** The circumstances under which deliveries are judged, shared by all parts of a run. */
export interface Conditions {
  /** They go after the probes that use these conditions, so that a node that is going down still counts as live. */
  readonly probes: readonly Probe[];
  /** The cluster of each node, by its id - 1. */
  readonly clusters: readonly number[];
  readonly bound: PathBound;
  readonly deadlines: AccountDeadlines;
  closing(time: Time, isEnd: boolean): Closing;
  measurement(): Pick<Measurements, "isSplit" | "saturated" | "leftOverlay">;
}

export function conditionsOf(driver: Driver): Conditions {
  const { scenario } = driver;
  const reach = reachProbe(driver);
  const paths = boundProbe(scenario);
  const saturation = saturationProbe(driver);
  return {
    probes: [reach, paths, saturation],
    clusters: scenario.cluster.nodes.map(({ cluster }) => cluster),
    bound: paths.bound,
    deadlines: deadlinesOf(driver),
    closing: (time, isEnd) => ({
      time,
      isEnd,
      isCutOff: reach.cutOff(),
      isSaturated: isEnd && saturation.measurement().some(({ atEnd }) => atEnd),
    }),
    measurement: () => ({
      isSplit: reach.isSplit(),
      saturated: saturation.measurement(),
      ...(paths.hasLeftOverlay() && { leftOverlay: true }),
    }),
  };
}
