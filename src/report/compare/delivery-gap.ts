import { meanOrNull } from "../../kernel/sum.ts";
import { formatPercent } from "../../kernel/units.ts";
import type { RunMetrics } from "../../measure/metric-values.ts";
import { deliveredLess, formatShortfall } from "../delivery.ts";

/** How one side delivered less than another. Its savings in time and bytes must never be reported without this. */
export interface DeliveryGap {
  /**
   * Live nodes were left without versions or members: whatever the side saved is no gain. False where there was merely
   * less to deliver, as with fewer nodes or a lighter workload, and where both sides lost about as much.
   */
  readonly isLoss: boolean;
  /** Set where there was merely less to deliver. */
  readonly isLighter?: true;
  /** `787 of 902 updates did not reach every node`. */
  readonly words: string;
}

/** Runs, of which only the metrics of `deliveryOf` are read. */
export type Delivery = readonly Pick<RunMetrics, "metrics">[];

/** How `runs` delivered less than `others`, in the mean; null if they did not. */
export function deliveryGapOf(runs: Delivery, others: Delivery): DeliveryGap | null {
  const found = [lostVersions(runs, others), lostMembers(runs, others), lessToDeliver(runs, others)];
  return found.find((shortfall) => shortfall?.isLoss) ?? found.find((shortfall) => shortfall !== null) ?? null;
}

/** For each side, what it lost and the side that delivered most did not; null for nothing. */
export function lossesAmong(sides: readonly Delivery[]): (string | null)[] {
  const finished = sides.filter(({ length }) => length > 0);
  const most = finished.reduce((most, runs) => (deliveryGapOf(most, runs)?.isLoss ? runs : most), finished[0] ?? []);
  return sides.map((runs) => {
    const shortfall = runs.length === 0 ? null : deliveryGapOf(runs, most);
    return shortfall?.isLoss ? shortfall.words : null;
  });
}

/** The part of a run from which a shortfall is judged, for keeping it of thousands. */
export function deliveryOf({ metrics }: RunMetrics): Delivery[number] {
  const kept = Object.entries(metrics).filter(([name]) => isDeliveryMetric(name) || name === "bytes.total");
  return { metrics: Object.fromEntries(kept.filter(([, value]) => value !== null)) };
}

/** What runs left live nodes without, whatever other runs did; null for nothing. */
export function formatLoss(runs: Delivery): string | null {
  const known = meanOf(runs, "membership.share") ?? 1;
  return formatShortfall(runs) ?? (known < 1 ? formatMembers(known) : null);
}

/** `delivered less: 787 of 902 updates did not reach every node`. */
export function formatDeliveryGap(gap: DeliveryGap): string {
  return `${gapLabel(gap)}: ${gap.words}`;
}

/** Tells a lighter workload from missed deliveries. */
export function gapLabel({ isLighter }: DeliveryGap): "had less to deliver" | "delivered less" {
  return isLighter ? "had less to deliver" : "delivered less";
}

/** The metrics from which a shortfall is judged. */
export function isDeliveryMetric(name: string): boolean {
  return /^(?:dissemination\.(?:published|complete|incomplete|delivered|deliveries)|membership\.share)$/.test(name);
}

/**
 * Two runs of a cluster that is split in both differ by a few versions. Up to this factor, neither is the more broken
 * one.
 */
const lossNoise = 1.02;

function lostVersions(runs: Delivery, others: Delivery): DeliveryGap | null {
  // A short baseline may say nothing of versions.
  if (meanOf(others, "dissemination.published") === null || !deliveredLess(runs, others)) return null;
  const words = formatShortfall(runs);
  if (words === null) {
    const isRecorded = meanOf(runs, "dissemination.incomplete") !== null;
    return isRecorded ? null : { isLoss: true, words: "a smaller share of its updates reached every node" };
  }
  const [is, was] = [meanOf(runs, "dissemination.delivered") ?? 0, meanOf(others, "dissemination.delivered") ?? 1];
  if (was < 1 && is > 0.99 && differByChance(runs, others)) return null;
  const against = was < 1 ? ` (delivery ratio ${formatShare(is)} against ${formatShare(was)})` : "";
  return { isLoss: 1 - is > (1 - was) * lossNoise, words: `${words}${against}` };
}

/** Gossip misses a node now and then. Counts of such rare events differ by up to twice the root of their sum. */
function differByChance(runs: Delivery, others: Delivery): boolean {
  const [a = 0, b = 0] = [runs, others].map((side) => (meanOf(side, "dissemination.incomplete") ?? 0) * runs.length);
  return a - b <= 2 * Math.sqrt(a + b);
}

function lostMembers(runs: Delivery, others: Delivery): DeliveryGap | null {
  const [is, was] = [meanOf(runs, "membership.share"), meanOf(others, "membership.share")];
  if (is === null || was === null || is >= was) return null;
  const against = was < 1 ? ` (against ${formatShare(was)})` : "";
  return { isLoss: 1 - is > (1 - was) * lossNoise, words: `${formatMembers(is)}${against}` };
}

function formatMembers(share: number): string {
  return `${formatShare(share)} of membership known at the end`;
}

/** Rounded down: one missing delivery of a large cluster must not read as 100 %. */
export function formatShare(share: number): string {
  return formatPercent(share < 1 ? Math.min(share, 0.999) : share);
}

/**
 * Publications vary with the course of a run, since nodes gossip about their connections. A drop counts only where it
 * explains half of a saving.
 */
function lessToDeliver(runs: Delivery, others: Delivery): DeliveryGap | null {
  const saving = 1 - (meanOf(runs, "bytes.total") ?? 0) / (meanOf(others, "bytes.total") || 1);
  // Cut-off nodes keep dialling, and publish each new connection.
  if (saving <= 0 || lostVersions(others, runs)?.isLoss) return null;
  const least = Math.max(0.05, saving / 2);
  for (const [name, what] of volumes) {
    const [is, was] = [meanOf(runs, name), meanOf(others, name)];
    if (!was || is === null || is >= was * (1 - least)) continue;
    return { isLoss: false, isLighter: true, words: `${formatPercent(1 - is / was)} fewer ${what}` };
  }
  return null;
}

const volumes = [
  ["dissemination.published", "updates were published"],
  ["dissemination.deliveries", "deliveries were made"],
] as const;

/** Null: no run has a value. */
function meanOf(runs: Delivery, name: string): number | null {
  return meanOrNull(runs.flatMap(({ metrics }) => metrics[name] ?? []));
}
