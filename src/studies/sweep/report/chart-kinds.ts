import { assertDefined } from "../../../kernel/assert.ts";
import type { Panel, Picture } from "../../../report/charts/picture.ts";
import { visibleLine } from "../../../report/safe-text.ts";
import { rowLabel } from "../../../report/scorecard/rows.ts";
import { updateCostMetric } from "../../../report/scorecard/traffic-view.ts";
import { kindIn } from "../../../scenario/metrics/by-key.ts";
import { type MetricName, metricByName } from "../../../scenario/metrics/catalog.ts";
import type { SweepAnalysis } from "./analysis.ts";
import { linesPicture } from "./chart-lines.ts";
import { allKeys } from "./chart-words.ts";
import { metricStatistics } from "./statistics.ts";

/**
 * `linesPicture` with a panel for each kind of key, where the scorecard has a row for each. The value for all keys, in
 * which a frequent kind hides a slow one, is then left to the CSV.
 */
export function linesByKind(analysis: SweepAnalysis, name: MetricName): Picture | null {
  const pooled = linesPicture(analysis, name);
  const quantity = name === updateCostMetric ? "bytes" : metricByName.get(name)?.unit === "ns" ? "time" : null;
  const rows = analysis.rows.filter(({ isDetail }) => !isDetail);
  if (quantity === null || pooled?.panels.length !== 1 || rows.some(({ metric }) => metric === name)) return pooled;
  const panels = rows.flatMap(({ metric }): Panel[] => {
    const kind = kindIn(metric);
    if (kind?.metric !== name) return [];
    return (linesPicture(ofKind(analysis, [name], kind.pattern), name)?.panels ?? []).map((panel) => ({
      ...panel,
      title: visibleLine(kind.pattern, 32),
      y: { ...panel.y, title: `${quantity} by kind`, ownTitle: rowLabel(name) },
    }));
  });
  if (panels.length === 0) return pooled;
  return {
    ...pooled,
    title: pooled.title.replace(` (${allKeys})`, ""),
    heading: pooled.heading.replace(` (${allKeys})`, ""),
    panels: [...panels, ...pooled.panels.map((panel) => ({ ...panel, name, isSpare: true }))],
  };
}

/** The analysis with the values of one kind of key in place of those of all keys, for these metrics. */
export function ofKind(analysis: SweepAnalysis, names: readonly MetricName[], pattern: string): SweepAnalysis {
  const points = analysis.points.map((point) => {
    const metrics = new Map(point.metrics);
    for (const name of names)
      metrics.set(
        name,
        metricStatistics(point.runs, { ...assertDefined(metricByName.get(name)), name: `${name}.${pattern}` }),
      );
    return { ...point, metrics };
  });
  return { ...analysis, points };
}
