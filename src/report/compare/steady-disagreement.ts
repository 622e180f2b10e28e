import { mean } from "../../kernel/sum.ts";
import { isSignificant, plainFactor } from "../../measure/significance.ts";
import { formatMetric } from "../format.ts";
import { formatRelative } from "./change-words.ts";
import type { SideBySide, SideFigures } from "./sides.ts";

const metric = "steady.wirePerSecond";

/** The largest difference in the steady rate that start-up bytes reverse or hide in the totals; null for none. */
export function steadyDisagreement({ sides }: SideBySide): { words: string; factor: number } | null {
  const valuesOf = ({ runs }: SideFigures, name: string) => runs.map(({ metrics }) => metrics[name] ?? 0);
  const [lowest, ...others] = sides
    .map((side) => ({ side, rates: valuesOf(side, metric), total: mean(valuesOf(side, "bytes.wire")) }))
    .filter(({ side, rates }) => side.loss === null && rates.every((rate) => rate > 0))
    .sort((a, b) => mean(a.rates) - mean(b.rates));
  if (lowest === undefined) return null;
  for (const { side, rates, total } of others.toReversed()) {
    const factor = mean(rates) / mean(lowest.rates);
    const relative = total / lowest.total - 1;
    // Totals that show a quarter of the difference lead to the same choice.
    if (factor < 1.1 || relative > Math.min(0.1, (factor - 1) / 4)) continue;
    const gaps = rates.map((rate, seed) => rate - (lowest.rates[seed] ?? rate));
    const isShown = plainFactor(rates, lowest.rates) !== null || isSignificant(gaps, { metric, tests: others.length });
    if (!isShown && rates.length > 1) continue;
    const isSteady = [...side.runs, ...lowest.side.runs].every(({ measurements }) => !measurements.bytes.unsteady);
    const rate = `${formatMetric(factor, "ratio")} the ${isSteady ? "steady wire rate" : "wire rate (not steady yet)"}`;
    const inTotal = formatRelative({ relative }) || "the same";
    return {
      factor,
      words: `total bytes hide a higher rate: ${side.name} has ${rate} of ${lowest.side.name}, but ${inTotal} in total`,
    };
  }
  return null;
}
