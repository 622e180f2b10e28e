import { formatDuration } from "../../../kernel/units.ts";
import { bytesTolerance, type FaultImpact } from "../../../measure/impact/fault-impact.ts";
import type { FaultMeasurement } from "../../../measure/measurements.ts";
import { countOf, formatMetric } from "../../format.ts";

export interface ImpactText {
  /** Detection, nodes cut off and recovery, as far as they were measured. */
  readonly effects: readonly string[];
  /** Whether the cluster ended worse off than it was before. */
  readonly isLasting: boolean;
}

type Struck = FaultMeasurement & { readonly impact: FaultImpact };

/** The worst case of one fault. For each seed: the times that it struck, of which the last decides the outcome. */
export function formatImpact(bySeed: readonly (readonly FaultMeasurement[])[]): ImpactText {
  const isMeasured = (fault: FaultMeasurement | undefined): fault is Struck => fault?.impact !== undefined;
  const all = bySeed.flat().filter(isMeasured);
  if (all.length === 0) return { effects: [], isLasting: false };
  const last = bySeed.map((struck) => struck.at(-1)).filter(isMeasured);
  const isSplit = all.some(({ impact }) => (impact.cutOff?.atEnd.length ?? 0) > 0);
  const traffic = worstBy(last, ({ impact }) => ratioOf(impact) ?? -1).impact;
  const [time, bytes] = [timeOutcome(last, isSplit), bytesOutcome(traffic)];
  const outcomes = [time, bytes].filter((outcome) => outcome !== null);
  const recovery = outcomes.length === 0 ? [] : [outcomes.map(({ words }) => words).join(", ")];
  return {
    effects: [...noticing(bySeed.map((struck) => struck.filter(isMeasured))), ...recovery],
    isLasting: outcomes.some(({ isWorse }) => isWorse),
  };
}

/** Without an overlay nobody is cut off, and only views tell that a fault was noticed. */
function noticing(bySeed: readonly (readonly Struck[])[]): string[] {
  const all = bySeed.flat();
  if (all.every(({ impact }) => impact.detection.by === undefined)) return [formatDetection(all), formatCutOff(bySeed)];
  return all.some(({ impact }) => impact.detection.by === "views") ? [formatDetection(all)] : [];
}

function formatDetection(all: readonly Struck[]): string {
  const hit = all.filter(({ impact: { detection } }) => detection.connections > 0 || detection.by === "views");
  if (hit.length === 0) return "it hit no connection of a running node";
  const times = hit.flatMap(({ impact }) => impact.detection.time ?? []);
  const missed = hit.length - times.length;
  if (times.length === 0) {
    const sign = hit.some(({ impact }) => impact.detection.by === "views") ? "no suspicion" : "no connection broke";
    if (!hit.some(({ impact }) => impact.detection.severs)) return `not noticed (${sign})`;
    return `not noticed by all peers ${hit.every(({ to }) => to === null) ? "before the run ended" : "while it lasted"}`;
  }
  const longest = times.reduce((a, b) => Math.max(a, b));
  const unnoticed = missed === 0 ? "" : ` (${missed} of ${hit.length} times not by all peers)`;
  if (longest === 0) return `noticed at once${unnoticed}`;
  return `noticed ${times.length > 1 ? "within" : "after"} ${formatDuration(longest)}${unnoticed}`;
}

function formatCutOff(bySeed: readonly (readonly Struck[])[]): string {
  const cutsBySeed = bySeed.map((struck) => struck.flatMap(({ impact }) => impact.cutOff ?? []));
  const cuts = cutsBySeed.flat();
  if (cuts.length === 0) return "no live node cut off";
  const { longest } = worstBy(cuts, (cut) => cut.longest);
  const lasting = cuts.filter(({ atEnd }) => atEnd.length > 0);
  if (lasting.length > 0) {
    const worst = worstBy(lasting, (cut) => cut.longest);
    const nodes = new Set(cutsBySeed.find((own) => own.includes(worst))?.flatMap(({ atEnd }) => atEnd));
    return `${countOf(nodes.size, "live node")} cut off for ${formatMetric(longest, "ns", true)}`;
  }
  const { nodes } = worstBy(cuts, (cut) => cut.nodes);
  return `${countOf(nodes, "live node")} cut off for ${nodes > 1 || cuts.length > 1 ? "up to " : ""}${formatDuration(longest)}`;
}

interface Outcome {
  readonly words: string;
  readonly isWorse: boolean;
}

function timeOutcome(last: readonly Struck[], isSplit: boolean): Outcome | null {
  if (isSplit) return { words: "update times did not recover", isWorse: true };
  const spreads = last.map(({ impact }) => impact.spread);
  const slower = spreads.filter(({ recovered }) => recovered === false);
  const unclear = spreads.filter(
    ({ recovered, before, after }) => recovered === null && before !== null && after !== null,
  );
  const lossy = spreads.filter(({ incomplete }) => incomplete !== undefined);
  const inSeeds = (some: typeof spreads) => (last.length === 1 ? "" : ` in ${some.length} of ${last.length} seeds`);
  const worstOf = (some: typeof spreads) => {
    const { before, after } = worstBy(some, (spread) => spread.after ?? Number.POSITIVE_INFINITY);
    const how =
      after === null
        ? "updates had not arrived by the end"
        : `p75 ${formatDuration(before ?? 0)} → ${formatDuration(after)}`;
    return `${inSeeds(some)} (${how})`;
  };
  if (slower.some(({ incomplete }) => incomplete === undefined))
    return { words: `update times did not recover${worstOf(slower)}`, isWorse: true };
  if (lossy.length > 0) {
    const { incomplete = 0 } = worstBy(lossy, (spread) => spread.incomplete ?? 0);
    const lost = `${lossy.length > 1 ? "up to " : ""}${countOf(incomplete, "update")} stayed incomplete${inSeeds(lossy)}`;
    return { words: lost, isWorse: slower.length > 0 };
  }
  if (unclear.length > 0) return { words: `too few updates to judge their times${worstOf(unclear)}`, isWorse: false };
  return spreads.some(({ recovered }) => recovered) ? { words: "update times recovered", isWorse: false } : null;
}

function bytesOutcome(impact: FaultImpact): Outcome | null {
  const ratio = ratioOf(impact);
  if (ratio === null) return null;
  if (impact.workloadGrew) return { words: "the workload grew in between", isWorse: false };
  const factor = Number.isFinite(ratio) ? ` (${formatMetric(ratio, "ratio")})` : "";
  if (ratio > bytesTolerance) return { words: `traffic stayed higher${factor}`, isWorse: true };
  return { words: ratio < 1 / bytesTolerance ? `traffic stayed lower${factor}` : "traffic recovered", isWorse: false };
}

/** Null unless both rates are steady. */
function ratioOf({ traffic, wire }: FaultImpact): number | null {
  if (traffic.before === null || traffic.after === null) return null;
  const [before, after] = [wire?.before ?? traffic.before, wire?.after ?? traffic.after];
  return before === after ? 1 : after / before;
}

function worstBy<Item>(items: readonly Item[], badness: (item: Item) => number): Item {
  return items.reduce((a, b) => (badness(b) > badness(a) ? b : a));
}
