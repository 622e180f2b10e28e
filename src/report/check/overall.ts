import { bySize, type Change, isNoticeable } from "../compare/comparison.ts";
import { isJudged, rowsFor, withoutDetails } from "../scorecard/rows.ts";
import type { BaselineComparison } from "./baseline-comparison.ts";

export type Overall = "better" | "worse" | "a trade-off" | "different";

/** Which way the scorecard has moved. */
export function overallOf(comparison: BaselineComparison): Overall {
  const result = comparison.gate?.result;
  if (result !== undefined) return result === "better" || result === "worse" ? result : "different";
  const [first, second] = largestChanges(comparison);
  if (comparison.shortfall?.isLoss) return "worse";
  if (first === undefined || first.direction === "neither") return "different";
  return second === undefined ? first.direction : "a trade-off";
}

export function isPartlyWorse(comparison: BaselineComparison): boolean {
  return ["worse", "a trade-off"].includes(overallOf(comparison));
}

/** The row that got worse by most, and the one that got better by most. Tolerated changes count only without others. */
export function largestChanges({ changes, before, after, addedRows = [] }: BaselineComparison): Change[] {
  const rows = rowsFor([...before.runs, ...after.runs], [...addedRows, "dissemination.delivered"]).filter(isJudged);
  const isAllTolerated = changes.every(({ isTolerated }) => isTolerated);
  const all = changes.filter(
    (change) => (isAllTolerated || !change.isTolerated) && rows.some(({ metric }) => metric === change.metric.name),
  );
  const telling = (all.some(isNoticeable) ? all.filter(isNoticeable) : all).sort(bySize);
  return ["worse", "better"].flatMap((way) =>
    withoutDetails(telling.filter(({ direction }) => direction === way)).slice(0, 1),
  );
}
