import { timedUpdates } from "../../../measure/metrics/metric-values.ts";
import { SlowestUpdates } from "../../../measure/spread/slowest-updates.ts";
import { isWide } from "../../charts/axis.ts";
import { timeBands } from "../../charts/bands.ts";
import { valuesOn } from "../../charts/panel.ts";
import type { Curve, Look, Picture, Point } from "../../charts/picture.ts";
import { categoryLooks } from "../../charts/style.ts";
import type { Report } from "../report.ts";
import { measurementsOf } from "./chart-parts.ts";

type Side = Pick<Report, "scenario" | "runs"> & { readonly label: string; readonly name: string };

/**
 * How long updates took, by their time of publication: where a fault shows on the user's keys. Without faults it is
 * off the page, and null for a single update.
 */
export function updatesPicture(
  sides: readonly Side[],
  { heading, notes }: Pick<Picture, "heading" | "notes">,
): Picture | null {
  const runs = sides.flatMap(measurementsOf);
  const hasFaults = runs.some(({ faults }) => faults.length > 0);
  if (!runs.some(({ dissemination: { keys, slowest } }) => keys && slowest.length > (hasFaults ? 0 : 1))) return null;
  const looks = categoryLooks(sides.length);
  const curves = sides.map((side, index): Curve => {
    const { label, name } = side;
    const points = pointsOf(side);
    return { label, name, points, kind: "dots", radius: points.length > 3 ? 2.5 : 5, look: looks[index] as Look };
  });
  const times = valuesOn({ curves }, "y");
  const [least, most] = [Math.min(...times), Math.max(...times)];
  const scale = isWide(times) ? { logarithmic: true, from: least / 1.5, to: 1.5 * most } : { max: 1.15 * most };
  const end = Math.max(...runs.map(({ endTime }) => endTime));
  const isThinned = runs.some(({ dissemination }) => dissemination.slowest.length < timedUpdates(dissemination));
  const title = "update times over the run";
  return {
    file: "updates",
    title,
    heading: `${heading}: ${title}`,
    notes: [...notes, "time to 99 % of the nodes, for the slowest update of each moment"],
    panels: [
      {
        x: { title: "time of publication", quantity: "ns", from: 0, to: end },
        y: {
          title: "update time",
          quantity: "ns",
          ...scale,
          ...(isThinned && { ownTitle: "slowest update time" }),
          ...(runs.length > sides.length && { ownTitle: "update time, worst seed" }),
        },
        curves,
        bands: timeBands(sides),
      },
    ],
    isOptional: true,
    isOffPage: !hasFaults,
  };
}

function pointsOf(side: Side): Point[] {
  const slowest = new SlowestUpdates();
  for (const { dissemination } of measurementsOf(side)) for (const one of dissemination.slowest) slowest.add(one);
  return slowest.list().map(({ publishedAt, took, censored }) => ({
    x: publishedAt,
    y: took,
    ...(censored && { caveat: "unfinished", isOffScale: true }),
  }));
}
