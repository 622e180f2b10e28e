// Clauses on how one side is worse than another.

import { formatCount } from "../../kernel/units.ts";
import { gapLabel } from "../compare/delivery-gap.ts";
import { meanValueOf } from "../compare/mean-value.ts";
import { metricNamed } from "../run/record.ts";
import { cutOffMetric } from "./rows.ts";
import type { Defeat, Standing } from "./standing.ts";

/** `slow updates take 30 × as long with ring`. */
export function formatDefeat(defeat: Defeat, namesWinner: boolean): string {
  return clauseOn(defeat, ` with ${defeat.loser.name}`, namesWinner);
}

/** The same in a sentence that is already about the loser: `slow updates take 30 × as long`. */
export function formatPrice(defeat: Defeat, namesWinner: boolean): string {
  return clauseOn(defeat, "", namesWinner);
}

function clauseOn({ row, gap, loser, winner, factor }: Defeat, withLoser: string, namesWinner: boolean): string {
  if (gap !== undefined)
    return `${loser.name} ${gapLabel(gap)}${gap.isLoss ? "" : ` (${gap.words.replace(/ \((against .*)\)$/, ", $1")})`}`;
  const metric = metricNamed(row.metric);
  const [lost, won] = [meanValueOf(loser.runs, metric), meanValueOf(winner.runs, metric)];
  const against = ` against ${won.words}${namesWinner ? ` with ${winner.name}` : ""}`;
  if (row.metric === cutOffMetric)
    return `one crash can cut off ${lost.words} node${lost.value === 1 ? "" : "s"}${withLoser}${won.value ? against : ""}`;
  if (row.subject === undefined || !Number.isFinite(factor) || lost.value === null || won.isCensored)
    return `${row.label} is ${lost.words}${withLoser}${against}`;
  const times = factor >= 10 ? formatCount(factor) : Number(factor.toFixed(factor < 1.2 ? 2 : 1));
  const size = `${lost.isCensored ? "over " : ""}${times} × as ${metric.unit === "ns" ? "long" : "much"}`;
  return `${row.subject} ${size}${withLoser}${namesWinner ? ` as with ${winner.name}` : ""}`;
}

/**
 * One side's gain and price, in the given order: `with star, the busiest node sends 11 × as much, but slow updates take
 * 79 % less time`. If possible that is the later side, which is usually the change under test.
 */
export function formatTradeOff([a, b]: readonly [Defeat, Defeat], { sides }: Standing): string {
  const [ofLater, ofEarlier] = sides.indexOf(a.winner) > sides.indexOf(b.winner) ? [a, b] : [b, a];
  const gain = formatGain(ofLater) === null ? ofEarlier : ofLater;
  const words = formatGain(gain);
  if (words === null) return `${formatDefeat(a, true)}, while ${formatDefeat(b, true)}`;
  const rival = sides.length > 2 ? ` instead of ${gain.loser.name}` : "";
  const clauses = [a, b].map((one) => (one === gain ? words : formatPrice(one, false)));
  return `with ${gain.winner.name}${rival}, ${clauses.join(", but ")}`;
}

/** Null where the winner is merely spared a flaw. */
function formatGain({ row, loser, winner, factor }: Defeat): string | null {
  if (row === undefined || row.metric === cutOffMetric) return null;
  const metric = metricNamed(row.metric);
  const [lost, won] = [meanValueOf(loser.runs, metric), meanValueOf(winner.runs, metric)];
  // A percentage that is close to 100 hides the size of the gain.
  if (row.subject === undefined || factor >= 10 || lost.value === null || lost.isCensored || won.isCensored)
    return `${row.subject ?? `${row.label} is`} ${won.words} against ${lost.words}`;
  return `${row.subject} ${Math.round(100 - 100 / factor)} % less${metric.unit === "ns" ? " time" : ""}`;
}
