// What a gate covers by default beyond the headline metrics. The seeds were not chosen to resolve these, so they fail
// only when clearly worse, and their noise leaves no check undecided.

import { mean, sum } from "../../../kernel/sum.ts";
import { isSignificant } from "../../../measure/significance.ts";
import { isGaugeTime } from "../../../scenario/metrics/gauge-settings.ts";
import { kindIn } from "../../run/key-kinds.ts";
import type { RecordedRun } from "../../run/record.ts";
import { type JudgedMetric, judgeMetric, type MetricResult, pairedRuns } from "./judge.ts";
import { isClearMajority } from "./noise.ts";
import { finiteValue, isUnfinished } from "./outliers.ts";

const fixedNames = [
  "steady.wirePerSecond",
  // Test data often compresses far better than real data, which hides its growth on the wire.
  "steady.bytesPerSecond",
  "steady.crossSiteWirePerSecond",
  "bytes.crossSite",
  "bytes.perNode.max",
  "detection.dead.max",
  "detection.connections.max",
];

/** Each kind is a column of the baseline. */
const maxKinds = 32;

/** A rise by this factor in every seed is worth a warning, even where the seeds are too few to prove it. */
const plainRise = 1.25;

/** So many seeds, and most of all, hardly stop finishing by chance where every recorded one did. */
const minStuck = 4;

/** The further metrics of which some run has a value. */
export function furtherMetricsIn(runs: readonly RecordedRun[]): string[] {
  const names = new Set(runs.flatMap(({ metrics }) => Object.keys(metrics)));
  const kinds = [...names].filter((name) => kindIn(name) !== null).sort();
  return [...fixedNames, ...[...names].filter(isGaugeTime).sort(), ...kinds.slice(0, maxKinds)].filter((name) =>
    runs.some((run) => finiteValue(run, name) !== null),
  );
}

/** Judges those that the baseline holds and the scenario still has. */
export function judgeFurther(
  threshold: number,
  before: readonly RecordedRun[],
  after: readonly RecordedRun[],
): JudgedMetric[] {
  const all = [...before, ...after];
  const present = furtherMetricsIn(after);
  // The time of an only kind is the headline's.
  const hasKinds = furtherMetricsIn(all).filter((name) => kindIn(name) !== null).length > 1;
  const names = furtherMetricsIn(before).filter(
    (name) =>
      present.includes(name) && all.some((run) => finiteValue(run, name)) && (hasKinds || kindIn(name) === null),
  );
  const pairs = pairedRuns(before, after);
  return names.map((name) => ({
    ...judgeMetric(name, threshold, before, after),
    result: resultOf(name, pairs, { threshold, tests: names.length }),
    outliers: [],
  }));
}

function resultOf(
  metric: string,
  pairs: ReturnType<typeof pairedRuns>,
  { threshold, tests }: { readonly threshold: number; readonly tests: number },
): MetricResult {
  const stuck = pairs.map(([a, b]) => Number(isUnfinished(b, metric)) - Number(isUnfinished(a, metric)));
  if (mean(stuck) > 0 && isSignificant(stuck, { metric, tests })) return "worse";
  const wasFinished = pairs.every(([recorded]) => !isUnfinished(recorded, metric));
  if (wasFinished && mean(stuck) > 0.5) return sum(stuck) >= minStuck ? "worse" : "undecided";
  const values = pairs
    .filter((pair) => !pair.some((run) => isUnfinished(run, metric)))
    .map(([a, b]) => ({ was: finiteValue(a, metric) ?? 0, is: finiteValue(b, metric) ?? 0 }));
  if (values.length === 0) return mean(stuck) > 0 ? "undecided" : "ok";
  const rises = values.map(({ was, is }) => is - was);
  const allowed = threshold * mean(values.map(({ was }) => was));
  const isClear = isSignificant(rises, { metric, tests });
  if (mean(rises) <= allowed) return isClear && -mean(rises) > allowed && mean(stuck) <= 0 ? "better" : "ok";
  if (isClear || isClearMajority(rises.filter((rise) => rise > allowed).length, rises.length)) return "worse";
  return values.every(({ was, is }) => is > plainRise * was) ? "undecided" : "ok";
}
