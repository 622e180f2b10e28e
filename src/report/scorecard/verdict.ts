// The sentences below the scorecard.

import { exactPercent, formatPercent } from "../../kernel/units.ts";
import {
  type DeliveryGap,
  deliveredNothing,
  formatDeliveryGap,
  formatLoss,
  meanOfMetric,
} from "../compare/delivery-gap.ts";
import { noDeliverCall } from "../delivery.ts";
import { andList, countOf } from "../format.ts";
import { allowanceAdvice } from "../health/defect.ts";
import type { Verdict } from "../run/verdicts.ts";
import { formatDefeat, formatTradeOff } from "./defeat-words.ts";
import { hasIqm } from "./median-jump.ts";
import { isOnlyJump, largestDifference, lossOf, type ScoredSide, type Standing, tradeOffIn } from "./standing.ts";

export const maxSentences = 3;

/** From this many seeds on, more of them seldom change a verdict. */
const enoughSeeds = 10;

/** Who is best, or what the trade-off is. */
export function formatVerdict(standing: Standing, seedsFlag = "--seeds"): string {
  const { sides, defeats, best, strictness } = standing;
  const seeds = Math.min(...sides.map(({ runs }) => runs.length));
  const advice = seeds < enoughSeeds ? ` (try ${seedsFlag} ${enoughSeeds})` : "";
  const [largest] = defeats;
  if (sides.every(({ runs }) => deliveredNothing(runs))) return "No side delivered any update.";
  if (sides.every(({ defects }) => defects?.length)) return "No ranking: no side has a working cluster.";
  if (largest === undefined && best.length > 0) return `Only ${formatNames(best)} kept the invariants.`;
  const unproven = largest === undefined ? largestDifference(standing) : undefined;
  if (unproven !== undefined) {
    const doubt = isOnlyJump(unproven, strictness)
      ? `the ${hasIqm(sides.flatMap(({ runs }) => runs)) ? "interquartile mean is" : "mean and p99 are"} about the same`
      : `that may be noise (try ${seedsFlag} ${4 * seeds})`;
    return `No row clearly differs: ${formatDefeat(unproven, sides.length > 2)}, but ${doubt}.`;
  }
  if (largest === undefined)
    return seeds === 1
      ? `No row differs by more than ${exactPercent(strictness.threshold)} in this seed.`
      : `No row clearly differs by more than ${exactPercent(strictness.threshold)}.`;
  if (best.length > 0) {
    const verdict = `${formatNames(best)} ${best.length === 1 ? "is" : "are"} best`;
    const delivered =
      meanOfMetric(
        best.flatMap(({ runs }) => runs),
        "dissemination.delivered",
      ) ?? 1;
    if (delivered < 0.99) return `${verdict}, but delivered only ${formatPercent(delivered)}.`;
    const lead = defeats.find(({ winner, loser }) => best.includes(winner) && lossOf(standing, loser) === null);
    return `${verdict}${lead ? `: ${formatDefeat(lead, best.length > 1)}` : ""}.`;
  }
  // A loss has its own sentence, and an unlucky seed must not hide the largest difference.
  const tradeOff = tradeOffIn(standing);
  const named = tradeOff?.some(({ gap }) => gap?.isLoss) ? null : tradeOff;
  const words = named ? formatTradeOff(named, standing) : formatDefeat(largest, sides.length > 2);
  const differences = named === null && largest.gap?.isLoss ? "" : `: ${words}`;
  if (seeds === 1 || !defeats.some(({ isClear }) => isClear))
    return `No ranking from ${countOf(seeds, "seed")}${advice}${differences}.`;
  if (named === null) return `No side is clearly best${advice}${differences}.`;
  const isProven = named.every((one) => defeats.some(({ loser, isClear }) => isClear && loser === one.loser));
  return `${isProven ? "A trade-off" : `Probably a trade-off${advice}`}${differences}.`;
}

/** The sides that did not do their job, the worst first; null for none. */
export function formatLosses<Of extends ScoredSide>(
  sides: readonly Of[],
  lossIn: (side: Of) => DeliveryGap | null,
): string | null {
  const delivered = ({ runs }: ScoredSide) => meanOfMetric(runs, "dissemination.delivered") ?? 1;
  const [first, ...others] = sides.filter(lossIn).sort((a, b) => delivered(a) - delivered(b));
  const loss = first && lossIn(first);
  const also =
    others.length > 0 ? `; ${others.length > 2 ? `${others.length} others` : formatNames(others)} also fell short` : "";
  // The line must not allow more than the sentence names.
  const defects = sides.flatMap((side) => side.defects ?? []).filter(({ metric }) => metric === loss?.metric);
  const advice = defects.length > 0 ? `; ${allowanceAdvice(defects)}` : "";
  if (sides.length > 0 && sides.every(({ runs }) => runs.every(({ metrics }) => metrics.neverDelivers)))
    return `On every side, ${noDeliverCall}.`;
  if (loss) return `${first.name} ${formatDeliveryGap(loss)}${also}${advice}.`;
  const lost = formatLoss(sides.flatMap(({ runs }) => runs));
  return lost && `In all, ${lost}.`;
}

export function formatNames(sides: readonly Pick<ScoredSide, "name">[]): string {
  return andList(sides.map(({ name }) => name));
}

/** `bytes.total: 2 MiB, at most 1 MiB expected (2 × the limit)`; empty if all are met. */
export function formatViolations(verdicts: readonly Pick<Verdict, "subject" | "met" | "finding">[]): string {
  return verdicts.flatMap(({ subject, met, finding }) => (met ? [] : `${subject}: ${finding}`)).join("; ");
}
