import { hasMemberLists, isLibraryCluster } from "../scenario/cockroach/library-nodes.ts";
import { isProgram } from "../scenario/protocol/settings.ts";
import type { Driver } from "../simulation/driver.ts";
import type { Probe } from "../simulation/trace.ts";
import { protocolCountsProbe } from "./counts/counts.ts";
import type { Measurements } from "./measurements.ts";
import type { AlarmKind } from "./members/alarms.ts";
import { detectionProbe } from "./members/detection.ts";
import { type DetectionTimes, detectionAccount, detectionTimes, type Waits } from "./members/detection-account.ts";
import { ViewsProbe } from "./members/views.ts";
import { everything, includingWarmUp, type Part, within } from "./metrics/part.ts";
import type { Summary } from "./stats/statistics.ts";
import type { Conditions } from "./world/conditions.ts";

/** The probes that depend on how a protocol detects failures: by its connections, or by its views. */
interface OwnProbes {
  readonly probes: readonly Probe[];
  /** The probe of the nodes' views, or null if membership is not measured by views. */
  readonly views: ViewsProbe | null;
  /** Like `views`, but also for the member lists of library nodes. */
  readonly lists: ViewsProbe | null;
  measurement(): Pick<Measurements, "detection" | "protocol">;
  times(form: keyof DetectionTimes): Record<keyof Waits | AlarmKind, Summary<number>>;
}

export function ownProbes(driver: Driver, window: Part, { deadlines, isOutOfReach }: Conditions): OwnProbes {
  const { nodes, descriptors } = driver.scenario.cluster;
  const views = new ViewsProbe(nodes.length, includingWarmUp(window, driver.scenario), { isOutOfReach });
  const detector = driver.hasOverlay ? detectionProbe() : views;
  // Library nodes have connections, but an application learns of a failure from `members()`.
  const hasLists = hasMemberLists(driver.scenario);
  const lists = (driver.hasOverlay ? hasLists : descriptors) ? views : null;
  const times = (form: keyof DetectionTimes) => {
    const of = (kind: keyof Waits) =>
      detectionTimes((kind === "dead" ? views : detector).waits(), kind, deadlines)[form];
    const alarm = (kind: AlarmKind) => detectionTimes(views.alarms.waits, kind, deadlines)[form];
    return {
      ...{ connections: of("connections"), liveness: of("liveness"), returned: of("returned"), dead: of("dead") },
      ...{ firstSuspicion: alarm("firstSuspicion"), firstDeath: alarm("firstDeath"), paused: alarm("paused") },
    };
  };
  const outcomes = () => {
    if (!isLibraryCluster(driver.scenario))
      return { undetected: detector.undetected(), account: detectionAccount(detector.waits(), deadlines) };
    const waits = { ...views.waits(), returned: detector.waits().returned };
    const undetected = [...waits.dead, ...waits.returned].filter(({ end }) => end !== "noticed").length;
    return { undetected, account: detectionAccount(waits, deadlines) };
  };
  const detection = () => {
    const { dead, firstSuspicion, firstDeath, paused, ...common } = times("reported");
    return {
      ...common,
      ...(hasLists && { dead, falseDeaths: views.counts().falseDeaths }),
      ...(lists && { alarms: { firstSuspicion, firstDeath, paused, accused: lists.accused() } }),
      ...(hasLists ? views : detector).notices.measurement(),
      ...outcomes(),
    };
  };
  const ofLists = lists ? [lists] : [];
  if (driver.hasOverlay)
    return {
      probes: [detector, ...ofLists],
      views: null,
      lists,
      times,
      measurement: () => ({ detection: detection() }),
    };
  const counts = protocolCountsProbe(driver);
  return {
    probes: [window === everything ? counts : within(window, counts), ...ofLists],
    views: lists,
    lists,
    times,
    measurement: () => ({
      detection: detection(),
      protocol: {
        ...counts.measurement(),
        ...(isProgram(driver.scenario.protocol) && { isOpaque: true as const }),
        views: descriptors ? { ...views.counts(), dead: times("reported").dead } : null,
      },
    }),
  };
}
