import type { SweepAnalysis } from "./analysis.ts";

/** What the report says beyond the scorecard: the remarks, and each axis's largest effect. */
export function findings({ sweep, effects }: SweepAnalysis): string[] {
  return [...(sweep.remarks ?? []).map((remark) => `${remark}.`), ...effects.filter((effect) => effect !== null)];
}
