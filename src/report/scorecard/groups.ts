// The groups of rows. A fault adds rows and removes none: the usual ones are measured before it, and stand once for all
// the faults of one setting.

import { beforePrefix } from "../../measure/metrics/kind-metrics.ts";
import type { RunMetrics } from "../../measure/metrics/metric-values.ts";
import { ofAllKinds } from "../../scenario/metrics/by-key.ts";
import { rateAfterFaultsLabel } from "../../scenario/metrics/row-labels.ts";
import { meanOfMetric } from "../compare/delivery-gap.ts";
import type { Condition } from "./grid.ts";
import {
  cutOffMetric,
  hasValue,
  havePhases,
  type RowDefinition,
  rowsFor,
  sectionOfRow,
  sections,
  steadyRateMetric,
} from "./rows.ts";
import { usualRows } from "./shown.ts";
import type { ScoredSide } from "./standing.ts";

export const beforeHeading = "before the fault";

/** Rows under one heading, with a side for each column. */
export interface Group {
  readonly heading: string;
  readonly sides: readonly ScoredSide[];
  readonly rows: readonly RowDefinition[];
  /** The metrics of the short table. */
  readonly shown: ReadonlySet<string>;
  /** Whether the sides are those of `beforeFaults`. */
  readonly isBefore?: true;
}

/** The groups of a table, from the top. `only` names the metrics of the short table, all of the whole run. */
export function groupsOf(
  conditions: readonly Condition[],
  definitions: readonly RowDefinition[],
  only: readonly string[] | undefined,
): Group[] {
  return conditions.flatMap((condition) => {
    const { setting, faults, sides } = condition;
    const runs = runsOf(sides);
    const rows = sections.flatMap((section) =>
      definitions.filter(
        ({ metric, isAsked }) => sectionOfRow(metric) === section && (isAsked || hasValue(metric, runs)),
      ),
    );
    const shown = new Set(only ?? usualRows(rows, runs));
    const named = (...parts: string[]) => [setting, ...parts].filter(Boolean).join(", ");
    if (only === undefined && havePhases(runs)) {
      const { whole, before, fault } = aroundFaults(sides, rows, shown);
      if (conditions.length === 1) return [whole, before, fault];
      const own = { ...whole, heading: named(faults || "fault"), rows: [...whole.rows, ...fault.rows] };
      const usual = usualCondition(conditions.filter((other) => other.setting === setting));
      return [
        ...(usual === condition ? [{ ...before, heading: named(beforeHeading) }] : []),
        { ...own, shown: new Set([...whole.shown, ...fault.shown]) },
      ];
    }
    if (conditions.length > 1) return { heading: named(faults), sides, rows, shown };
    return sections.map((heading) => ({ heading, sides, rows: rows.filter(isIn(heading)), shown }));
  });
}

const runsOf = (sides: readonly ScoredSide[]) => sides.flatMap(({ runs }) => runs);

const isIn = (section: string) => (row: RowDefinition) => sectionOfRow(row.metric) === section;

/** The condition that gives the usual rows: one without faults, or else the one whose first fault comes latest. */
function usualCondition(conditions: readonly Condition[]): Condition {
  const calmFor = ({ sides }: Condition): number =>
    sides.some(({ hasFaults }) => hasFaults) ? (meanOfMetric(runsOf(sides), `${beforePrefix}until`) ?? 0) : Infinity;
  return conditions.reduce((a, b) => (calmFor(b) > calmFor(a) ? b : a));
}

/** Divides the rows of sides with a fault. `usual` has the metrics that they would show without it. */
function aroundFaults(
  sides: readonly ScoredSide[],
  rows: readonly RowDefinition[],
  usual: ReadonlySet<string>,
): Record<"whole" | "before" | "fault", Group> {
  const recorded = runsOf(sides).flatMap(namesBeforeFaults);
  const measured = new Set(recorded.length > 0 ? [cutOffMetric, ...recorded] : []);
  const earlier = sides.map((side) => beforeFaults(side, measured));
  const isBefore = ({ metric, phase }: RowDefinition) => measured.has(ofAllKinds(metric)) || phase === "before";
  const before = rowsFor(runsOf(earlier)).filter(isBefore);
  const ofFault = rows.filter(
    ({ metric, phase }) => phase === "fault" || ["catchUp.max", steadyRateMetric].includes(metric),
  );
  const whole = rows.filter((row) => !ofFault.includes(row) && row.phase !== "before");
  // Churn has no time before it, and an old report did not measure that time.
  const lacksBefore = sides.some(
    ({ hasFaults, runs }) => hasFaults && runs.some((run) => namesBeforeFaults(run).length === 0),
  );
  const isShown = (row: RowDefinition) =>
    row.isAsked ||
    (usual.has(row.metric) &&
      row.metric !== "detection.dead.max" &&
      (!isBefore(row) || (lacksBefore && row.metric !== cutOffMetric)));
  const metricsOf = (some: readonly RowDefinition[]) => new Set(some.map(({ metric }) => metric));
  return {
    whole: { heading: "whole run", sides, rows: whole, shown: metricsOf(whole.filter(isShown)) },
    before: {
      heading: beforeHeading,
      sides: earlier,
      rows: sections.flatMap((section) => before.filter(isIn(section))),
      shown: new Set(usualRows(before, runsOf(earlier))),
      isBefore: true,
    },
    fault: {
      heading: "fault",
      sides: sides.map((side) => (side.hasFaults ? side : { ...side, runs: [] })),
      rows: ofFault.map((row) => (row.metric === steadyRateMetric ? { ...row, label: rateAfterFaultsLabel } : row)),
      shown: metricsOf(
        ofFault.filter(({ isDetail, isAsked, metric }) => isAsked || !isDetail || metric === steadyRateMetric),
      ),
    },
  };
}

function namesBeforeFaults({ metrics }: RunMetrics): string[] {
  return Object.keys(metrics).flatMap((name) => (name.startsWith(beforePrefix) ? name.slice(beforePrefix.length) : []));
}

/** The side with the `measured` metrics as they were before its first fault. A side without faults is as it is. */
function beforeFaults(side: ScoredSide, measured: ReadonlySet<string>): ScoredSide {
  if (!side.hasFaults) return side;
  const isReplaced = (name: string) => name !== cutOffMetric && measured.has(ofAllKinds(name));
  const runs = side.runs.map(({ metrics, censored = [], ...run }) => {
    const names = [...new Set([...Object.keys(metrics), ...measured])].filter(isReplaced);
    const unfinished = names.filter((name) => censored.includes(beforePrefix + name));
    const earlier = Object.fromEntries(names.map((name) => [name, metrics[beforePrefix + name] ?? null]));
    // What the fault lost or split takes no ratio away from the time before it.
    const health = { "recovery.split": 0, ...(unfinished.length === 0 && { "dissemination.delivered": null }) };
    return { ...run, metrics: { ...metrics, ...earlier, ...health }, censored: unfinished };
  });
  return { ...side, runs, hasFaults: false };
}
