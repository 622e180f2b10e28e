import { isWide } from "../../../report/charts/axis.ts";
import { columnsFor } from "../../../report/charts/facets.ts";
import type { ChartAxis, Mark, Panel, Picture } from "../../../report/charts/picture.ts";
import { colours } from "../../../report/charts/style.ts";
import { assumedNotes } from "../../../report/cross-site.ts";
import { countOf } from "../../../report/format.ts";
import { type MetricName, metricByName } from "../../../scenario/metrics/catalog.ts";
import type { Axis } from "../../../scenario/sweep/sweep.ts";
import type { SweepAnalysis } from "./analysis.ts";
import { meanAt } from "./chart-bounds.ts";
import { maxPanels } from "./chart-layout.ts";
import { levelAxis, levelPosition } from "./chart-levels.ts";
import { caveatOf } from "./chart-marks.ts";
import { formatAbsent, metricAxis, sweepHeading, sweepNotes } from "./chart-words.ts";

/** A metric of random points against each of the axes, a panel each. Null where no run has a value. */
export function scatterPicture(statistics: SweepAnalysis, name: MetricName): Picture | null {
  const { points, sweep } = statistics;
  const metric = metricByName.get(name);
  const means = points.flatMap((point) => meanAt(point, name) ?? []);
  if (metric === undefined || means.length === 0) return null;
  const varied = sweep.axes.map((axis, index) => ({ axis, index })).filter(({ axis }) => axis.levels.length > 1);
  const shown = varied.slice(0, maxPanels);
  const columns = columnsFor(shown.length);
  const absent = points.filter(({ metrics }) => (metrics.get(name)?.missing.length ?? 0) > 0);
  const y = { ...metricAxis(statistics, metric), logarithmic: metric.unit !== "share" && isWide(means) };
  const title = `${y.ownTitle} of ${countOf(points.length, "random point")}`;
  return {
    file: name,
    title,
    heading: sweepHeading(statistics, title),
    notes: sweepNotes(statistics, [
      ...assumedNotes(sweep, name),
      absent.length === 0 ? null : `×: ${formatAbsent(name)} with some seed of ${countOf(absent.length, "point")}`,
      shown.length < varied.length ? `${shown.length} of ${varied.length} axes are drawn` : null,
    ]),
    panels: shown.map(({ axis, index }): Panel => {
      const at = (levels: readonly number[]) => levelPosition(axis, levels[index] ?? 0);
      const dots = points.map((point) => ({
        x: at(point.levels),
        y: meanAt(point, name) ?? Number.NaN,
        ...caveatOf(point, [name]),
      }));
      return {
        x: xAxis(axis, columns),
        y,
        curves: [
          { label: "", name, points: dots, kind: "dots", look: { colour: "rgba(23, 63, 95, 0.6)" }, radius: 3.5 },
        ],
        marks: marksAt(absent.map(({ levels }) => at(levels))),
      };
    }),
    columns,
  };
}

/** A cross at each place, with a count where there would be several. */
function marksAt(places: readonly number[]): Mark[] {
  return [...new Set(places)].map((x) => {
    const count = places.filter((place) => place === x).length;
    return { x, label: `${count}`, kind: "cross", colour: colours.second };
  });
}

/** Round numbers, since the levels are not. */
function xAxis(along: Axis, columns: number): ChartAxis {
  const { ticks: _, ...numeric } = levelAxis(along, columns);
  return along.scale === "names" ? levelAxis(along, columns) : numeric;
}
