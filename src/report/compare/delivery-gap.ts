import { meanOrNull } from "../../kernel/sum.ts";
import { formatPercent } from "../../kernel/units.ts";
import type { RunMetrics } from "../../measure/metric-values.ts";
import { deliveredLess, formatShortfall } from "../delivery.ts";
import { dutyMetrics, formatShare, type Lapse, lapsesOf } from "./duties.ts";

/** How one side did less than another. Its savings in time and bytes must never be reported without this. */
export interface DeliveryGap {
  /**
   * It published, delivered, knew or detected less: whatever it saved is no gain. False where it was merely given less
   * to do, as with fewer nodes or a lighter workload, and where both sides lost about as much.
   */
  readonly isLoss: boolean;
  /** Set where it was merely given less to do. */
  readonly isLighter?: true;
  /** What it did less of; absent: it delivered less. */
  readonly duty?: Lapse["duty"];
  /** `787 of 902 updates did not reach every node`. */
  readonly words: string;
}

/**
 * Runs, of which only the metrics of `deliveryOf` are read. Those with the same `task` were given the same to do, and so
 * should publish and detect as much as each other.
 */
export type Delivery = readonly (RunMetrics & { readonly task?: string })[];

/**
 * How `runs` did less than `others`; null if they did not. Beside clear lapses, any lost update or member counts, since
 * a ranking should rather name no winner than a broken one.
 */
export function deliveryGapOf(runs: Delivery, others: Delivery): DeliveryGap | null {
  const isSameTask = runs[0]?.task !== undefined && runs[0].task === others[0]?.task;
  const lapses = lapsesOf(runs, others).flatMap((lapse): DeliveryGap | [] => {
    // Batching skips values on purpose, and its place on the Pareto front is what a study is after.
    if (lapse.metric === "workload.overtaken") return { isLoss: false, words: lapse.words };
    // A rival protocol need not have the gauge.
    if (lapse.duty === "converged" && meanOf(runs, lapse.metric) === null) return [];
    // Bytes that fall after the end are no saving, whatever the task.
    if (isSameTask || lapse.metric === "dissemination.beforeEnd") return gapOf(lapse);
    return lapse.duty === "published" ? { isLoss: false, isLighter: true, words: lapse.words } : [];
  });
  const found = [lostVersions(runs, others), lostMembers(runs, others), ...lapses, lessToDeliver(runs, others)];
  return found.find((shortfall) => shortfall?.isLoss) ?? found.find((shortfall) => shortfall !== null) ?? null;
}

export function gapOf({ duty, words }: Lapse): DeliveryGap {
  return { isLoss: true, duty, words };
}

/** For each side, what it lost and the side that did most, overall or with the same task, did not; null for nothing. */
export function lossesAmong(sides: readonly Delivery[]): (string | null)[] {
  const better = (most: Delivery | undefined, runs: Delivery) =>
    most === undefined || deliveryGapOf(most, runs)?.isLoss ? runs : most;
  const finished = sides.filter(({ length }) => length > 0);
  const overall = finished.reduce(better, finished[0] ?? []);
  const byTask = new Map<string | undefined, Delivery>();
  for (const runs of finished) byTask.set(runs[0]?.task, better(byTask.get(runs[0]?.task), runs));
  return sides.map((runs) => {
    const leaders = runs.length === 0 ? [] : [overall, byTask.get(runs[0]?.task) ?? []];
    return leaders.map((most) => deliveryGapOf(runs, most)).find((gap) => gap?.isLoss)?.words ?? null;
  });
}

/** The part of a run from which a shortfall is judged, for keeping it of thousands. */
export function deliveryOf({ metrics, censored = [] }: RunMetrics): RunMetrics {
  const isKept = (name: string) => isDeliveryMetric(name) || dutyMetrics.includes(name) || name === "bytes.total";
  // A null says that no death was noticed; elsewhere it may stand for a metric that an older version lacked.
  const kept = Object.entries(metrics).filter(
    ([name, value]) => isKept(name) && (value !== null || !isDeliveryMetric(name)),
  );
  return { metrics: Object.fromEntries(kept), censored: censored.filter(isKept) };
}

/** Holds whatever other runs did: sides that are all dead show no gap. */
export function deliveredNothing(runs: Delivery): boolean {
  return meanOf(runs, "dissemination.delivered") === 0;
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

/** Tells a lighter workload from a failure. */
export function gapLabel({ isLighter, duty = "delivered" }: DeliveryGap): string {
  return isLighter ? "had less to deliver" : `${duty} less`;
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
