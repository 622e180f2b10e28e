import { meanOrNull } from "../../kernel/sum.ts";
import { formatPercent } from "../../kernel/units.ts";
import type { RunMetrics } from "../../measure/metric-values.ts";
import { deliveredLess, formatShortfall } from "../delivery.ts";
import { formatShare, type Lapse, lapsesOf } from "./duties.ts";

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
  /** The job row in which it is clearly worse. */
  readonly metric?: string;
  /** `787 of 902 updates did not reach every node`. */
  readonly words: string;
}

/** Runs with the same `task` were given the same to do, and so should publish and detect as much as each other. */
export type Delivery = readonly (RunMetrics & { readonly task?: string })[];

/**
 * How `runs` did less than `others`; null if they did not. Beside clear lapses, any lost update or member counts, since
 * a ranking should rather name no winner than a broken one.
 */
export function deliveryGapOf(
  runs: Delivery,
  others: Delivery,
  isSameTask = runs[0]?.task !== undefined && runs[0].task === others[0]?.task,
): DeliveryGap | null {
  const lapses = lapsesOf(runs, others).flatMap((lapse): DeliveryGap | [] => {
    // Batching skips values on purpose, and its place on the Pareto front is what a study is after.
    if (lapse.metric === "workload.overtaken") return { ...gapOf(lapse), isLoss: false };
    // A rival protocol need not have the gauge.
    if (lapse.duty === "converged" && meanOfMetric(runs, lapse.metric) === null) return [];
    // A protocol may rightly ride out an outage that is over before its deadline.
    const excused = meanOfMetric(runs, "detection.excused");
    if (
      isSameTask &&
      lapse.duty === "detected" &&
      excused &&
      excused >= (meanOfMetric(runs, "detection.undetected") ?? 0)
    )
      return { ...gapOf(lapse), isLoss: false, words: "it rode out a short outage" };
    // No task excuses errors, a split, or bytes that fall after the end.
    if (isSameTask || ["app.errors", "connected", "dissemination.beforeEnd"].includes(lapse.metric))
      return gapOf(lapse);
    if (lapse.duty === "published") return { ...gapOf(lapse), isLoss: false, isLighter: true };
    // The scenario may have asked for it, with a shorter ttl or a longer fault.
    return /^readable\.|falseDeaths/.test(lapse.metric) ? { ...gapOf(lapse), isLoss: false } : [];
  });
  const found = [lostVersions(runs, others), lostMembers(runs, others), ...lapses, lessToDeliver(runs, others)];
  return (
    found.find((shortfall) => shortfall?.isLoss) ?? lapses[0] ?? found.find((shortfall) => shortfall !== null) ?? null
  );
}

export function gapOf({ metric, duty, words }: Lapse): DeliveryGap {
  return { isLoss: true, duty, metric, words };
}

/** Whether `runs` fell short by no more than an unlucky seed may: no clear lapse, and under 1 % less delivered or known. */
export function isSlight(runs: Delivery, others: Delivery): boolean {
  const drop = (name: string) => (meanOfMetric(others, name) ?? 0) - (meanOfMetric(runs, name) ?? 1);
  return (
    drop("dissemination.delivered") < 0.01 && drop("membership.share") < 0.01 && lapsesOf(runs, others).length === 0
  );
}

/** For each side, what it lost and the side that did most, overall or with the same task, did not; null for nothing. */
export function lossesAmong(sides: readonly Delivery[]): (DeliveryGap | null)[] {
  const better = (most: Delivery | undefined, runs: Delivery) =>
    most === undefined || deliveryGapOf(most, runs)?.isLoss ? runs : most;
  const finished = sides.filter(({ length }) => length > 0);
  const overall = finished.reduce(better, finished[0] ?? []);
  const byTask = new Map<string | undefined, Delivery>();
  for (const runs of finished) byTask.set(runs[0]?.task, better(byTask.get(runs[0]?.task), runs));
  return sides.map((runs) => {
    const leaders = runs.length === 0 ? [] : [overall, byTask.get(runs[0]?.task) ?? []];
    return leaders.map((most) => deliveryGapOf(runs, most)).find((gap) => gap?.isLoss) ?? null;
  });
}

/** Holds whatever other runs did: sides that are all dead show no gap. */
export function deliveredNothing(runs: Delivery): boolean {
  return meanOfMetric(runs, "dissemination.delivered") === 0;
}

/** What runs left live nodes without, whatever other runs did; null for nothing. */
export function formatLoss(runs: Delivery): string | null {
  const known = meanOfMetric(runs, "membership.share") ?? 1;
  return formatShortfall(runs) ?? (known < 1 ? formatMembers(known) : null);
}

/** `delivered less: 787 of 902 updates did not reach every node`. */
export function formatDeliveryGap(gap: DeliveryGap): string {
  return `${gapLabel(gap)}: ${gap.words}`;
}

/** What a side did less of, in two or three words. */
export function gapLabel({ isLighter, metric = "", duty = "delivered" }: DeliveryGap): string {
  if (metric.startsWith("readable.")) return duty === "knew" ? "held fewer keys" : "leaked keys";
  if (metric === "membership.falseDeaths") return "had false deaths";
  if (metric === "connected") return "ended split";
  if (metric === "app.errors") return "threw errors";
  if (metric === "workload.overtaken") return "skipped updates";
  return isLighter ? "had less to deliver" : duty === "knew" ? "knew fewer members" : `${duty} less`;
}

export function lossLabel(loss: DeliveryGap | null): string | null {
  return loss && gapLabel(loss);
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
  if (meanOfMetric(others, "dissemination.published") === null || !deliveredLess(runs, others)) return null;
  const words = formatShortfall(runs);
  if (words === null) {
    const isRecorded = meanOfMetric(runs, "dissemination.incomplete") !== null;
    return isRecorded ? null : { isLoss: true, words: "a smaller share of its updates reached every node" };
  }
  const [is, was] = [
    meanOfMetric(runs, "dissemination.delivered") ?? 0,
    meanOfMetric(others, "dissemination.delivered") ?? 1,
  ];
  if (was < 1 && is > 0.99 && differByChance(runs, others)) return null;
  const against = was < 1 ? ` (delivery ratio ${formatShare(is)} against ${formatShare(was)})` : "";
  return { isLoss: 1 - is > (1 - was) * lossNoise, words: `${words}${against}` };
}

/** Gossip misses a node now and then. Counts of such rare events differ by up to twice the root of their sum. */
function differByChance(runs: Delivery, others: Delivery): boolean {
  const [a = 0, b = 0] = [runs, others].map(
    (side) => (meanOfMetric(side, "dissemination.incomplete") ?? 0) * runs.length,
  );
  return a - b <= 2 * Math.sqrt(a + b);
}

function lostMembers(runs: Delivery, others: Delivery): DeliveryGap | null {
  const [is, was] = [meanOfMetric(runs, "membership.share"), meanOfMetric(others, "membership.share")];
  if (is === null || was === null || is >= was) return null;
  const against = was < 1 ? ` (against ${formatShare(was)})` : "";
  return { isLoss: 1 - is > (1 - was) * lossNoise, duty: "knew", words: `${formatMembers(is)}${against}` };
}

function formatMembers(share: number): string {
  return `${formatShare(share)} of membership known at the end`;
}

/**
 * Publications vary with the course of a run, since nodes gossip about their connections. A drop counts only where it
 * explains half of a saving.
 */
function lessToDeliver(runs: Delivery, others: Delivery): DeliveryGap | null {
  const saving = 1 - (meanOfMetric(runs, "bytes.total") ?? 0) / (meanOfMetric(others, "bytes.total") || 1);
  // Cut-off nodes keep dialling, and publish each new connection.
  if (saving <= 0 || lostVersions(others, runs)?.isLoss) return null;
  const least = Math.max(0.05, saving / 2);
  for (const [name, what] of volumes) {
    const [is, was] = [meanOfMetric(runs, name), meanOfMetric(others, name)];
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
export function meanOfMetric(runs: Delivery, name: string): number | null {
  return meanOrNull(runs.flatMap(({ metrics }) => metrics[name] ?? []));
}
