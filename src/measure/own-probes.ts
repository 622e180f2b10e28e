import { isProgram } from "../scenario/protocol/settings.ts";
import type { Scenario } from "../scenario/scenario.ts";
import type { Driver } from "../simulation/driver.ts";
import type { Probe } from "../simulation/trace.ts";
import { detectionProbe } from "./detection.ts";
import type { DetectionMeasurement, Measurements } from "./measurements.ts";
import { everything, type Part, within } from "./part.ts";
import { protocolCountsProbe } from "./protocol-counts.ts";
import { ViewsProbe } from "./views.ts";

/** The probes that depend on how a protocol detects failures: by its connections, or by its views. */
export interface OwnProbes {
  readonly probes: readonly Probe[];
  /** Null where membership is not measured by views. */
  readonly views: ViewsProbe | null;
  measurement(isSplit: boolean): Pick<Measurements, "detection" | "protocol">;
  /** As if all that is still awaited had happened at the last moment. */
  least(): DetectionMeasurement;
}

export function ownProbes({ cluster }: Scenario, driver: Driver, window: Part): OwnProbes {
  if (driver.hasOverlay) {
    const detection = detectionProbe();
    const measurement = (isSplit: boolean) => ({ detection: detection.measurement(isSplit) });
    return { probes: [detection], views: null, measurement, least: detection.least };
  }
  const counts = protocolCountsProbe(driver);
  const views = new ViewsProbe(cluster.nodes.length, window);
  const { descriptors } = cluster;
  return {
    probes: [window === everything ? counts : within(window, counts), ...(descriptors ? [views] : [])],
    views: descriptors ? views : null,
    measurement: (isSplit) => ({
      detection: views.detection(isSplit),
      protocol: {
        ...counts.measurement(),
        ...(isProgram(driver.scenario.protocol) && { isOpaque: true as const }),
        views: descriptors ? { ...views.counts(), dead: views.dead() } : null,
      },
    }),
    least: () => views.detection(true),
  };
}
