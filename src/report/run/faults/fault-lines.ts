import { assertDefined } from "../../../kernel/assert.ts";
import { formatDuration } from "../../../kernel/units.ts";
import { countOf } from "../../../kernel/words.ts";
import { formatEffect, namesOf } from "../../../measure/faults/fault-words.ts";
import { bytesTolerance, detectionsOf, type FaultImpact, type Reaction } from "../../../measure/impact/fault-impact.ts";
import type { FaultMeasurement } from "../../../measure/measurements.ts";
import { faultSeries } from "../../../scenario/faults/series.ts";
import { formatMetric } from "../../format.ts";
import type { Report, ReportedRun } from "../report.ts";
import type { ReportedScenario } from "../reported-scenario.ts";
import { formatSeries } from "./format-fault.ts";

/** A fault and what it did, for every summary. */
export interface FaultLine extends ImpactText {
  /** When it struck, whom, and for how long. */
  readonly what: string;
}

export function sentenceOf({ what, effects }: FaultLine): string {
  return effects.length === 0 ? what : `${what}: ${effects.join("; ")}`;
}

/** A line for each series of faults. Of one that struck several times, or in several seeds, the worst case. */
export function faultLines({ scenario, runs, lacks = [], interrupted }: Report): FaultLine[] {
  const unmeasured = lacks.includes("faults") ? "its effects were not recorded" : "never occurred";
  const first = assertDefined(runs[0]);
  if (first.measurements.faults.some(({ impact }) => impact === null)) return linesOfEach(first);
  return faultSeries(scenario.faults).flatMap((series): FaultLine | [] => {
    if (series.some((source) => scenario.faults[source]?.kind === "heal")) return [];
    const planned = () => formatSeries(series, scenario.faults, namesOf(scenario));
    const sources = new Set(series);
    const bySeed = runs.map(({ measurements }) =>
      measurements.faults.filter(({ impact }) => impact && sources.has(impact.source)),
    );
    const shown = bySeed.findIndex((struck) => struck.length > 0);
    if (interrupted?.isCutShort) {
      const state = shown < 0 ? "not reached" : "begun, and not judged";
      return { what: planned(), effects: [state], isLasting: false };
    }
    if (shown < 0) return { what: `${planned()}: ${unmeasured}`, effects: [], isLasting: false };
    const what = bySeed.map((struck) => (struck.length === 0 ? "" : formatOccurrences(struck, scenario)));
    const seed = what.every((text) => text === what[0]) ? "" : ` (seed ${assertDefined(runs[shown]).seed})`;
    const worst = runs.length === 1 ? "" : `; worst of ${runs.length} seeds`;
    return { what: `${what[shown]}${seed}${worst}`, ...formatImpact(bySeed) };
  });
}

/** A line for each occurrence of a fault in the first run; empty if `faultLines` already covers them. */
export function occurrenceLines({ scenario, runs, interrupted }: Report): FaultLine[] {
  if (interrupted?.isCutShort) return [];
  const first = assertDefined(runs[0]);
  const sources = first.measurements.faults.flatMap(({ impact }) => impact?.source ?? []);
  const isMerged = sources.length > 1 && faultSeries(scenario.faults).length < scenario.faults.length;
  return new Set(sources).size === sources.length && !isMerged ? [] : linesOfEach(first);
}

function linesOfEach({ measurements }: ReportedRun): FaultLine[] {
  return measurements.faults.map((fault) => ({ what: formatOccurrence(fault), ...formatImpact([[fault]]) }));
}

function formatOccurrence({ from, to, words }: FaultMeasurement): string {
  return `at ${formatDuration(from)}, ${words}, ${to === null ? "until the end" : `for ${formatDuration(to - from)}`}`;
}

function formatOccurrences(struck: readonly FaultMeasurement[], scenario: ReportedScenario): string {
  const [first, last] = [assertDefined(struck[0]), assertDefined(struck.at(-1))];
  if (struck.length === 1) return formatOccurrence(first);
  const lengths = struck.flatMap(({ from, to }) => (to === null ? [] : to - from));
  const longest = lengths.reduce((a, b) => Math.max(a, b), 0);
  const open = struck.length - lengths.length;
  const lasting = [
    ...(lengths.length === 0
      ? []
      : [`for ${lengths.every((one) => one === longest) ? "" : "up to "}${formatDuration(longest)}`]),
    ...(open === 0 ? [] : [lengths.length === 0 ? "until the end" : `${open} until the end`]),
  ];
  const when = `${struck.length} times from ${formatDuration(first.from)} to ${formatDuration(last.from)}`;
  return [when, formatAllHit(struck, scenario), ...lasting].join(", ");
}

/** So many different faults of a series are named. */
const maxNamed = 4;

/** Each different fault, with all nodes that it ever hit. */
function formatAllHit(struck: readonly FaultMeasurement[], scenario: ReportedScenario): string {
  const names = namesOf(scenario);
  const wordsWith = ({ impact, words }: FaultMeasurement, nodes: readonly number[]) => {
    const fault = scenario.faults[impact?.source ?? -1];
    if (fault === undefined || !("nodes" in fault)) return words;
    return formatEffect(
      fault.kind === "churn" ? { kind: fault.by, memory: "lost", nodes } : { ...fault, nodes },
      names,
    );
  };
  // Faults that differ only in their nodes read alike for any one node.
  const forms = [...Map.groupBy(struck, (one) => wordsWith(one, [1])).values()];
  const named = forms.slice(0, forms.length > maxNamed ? 1 : maxNamed).map((alike) => {
    const nodes = [...new Set(alike.flatMap(({ impact }) => impact?.nodes ?? []))];
    const inTurn = alike.some(({ impact }) => impact?.nodes.length !== nodes.length) ? " in turn" : "";
    return wordsWith(assertDefined(alike[0]), nodes) + inTurn;
  });
  return named.join(", ") + (named.length < forms.length ? " and similar faults" : "");
}

interface ImpactText {
  /** Detection, nodes cut off and recovery, as far as they were measured. */
  readonly effects: readonly string[];
  /** Whether the cluster ended worse off than it was before. */
  readonly isLasting: boolean;
}

type Struck = FaultMeasurement & { readonly impact: FaultImpact };

/** The worst case of one fault. For each seed: the times that it struck, of which the last decides the outcome. */
export function formatImpact(bySeed: readonly (readonly FaultMeasurement[])[]): ImpactText {
  const isMeasured = (fault: FaultMeasurement | undefined): fault is Struck => fault?.impact != null;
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

/** Without an overlay nobody is cut off. */
function noticing(bySeed: readonly (readonly Struck[])[]): string[] {
  const all = bySeed.flat();
  const hasOverlay = all.every(({ impact }) => impact.detection.by === undefined);
  const cutOff = hasOverlay ? [formatCutOff(bySeed)] : [];
  return [
    ...formatReaction(all, "noticed", "noticed"),
    ...formatReaction(all, "closed", "connections closed"),
    ...cutOff,
  ];
}

function formatReaction(all: readonly Struck[], reaction: Reaction, done: string): string[] {
  const hit = all.flatMap(({ impact, to }) => detectionsOf(impact)[reaction].map(({ time }) => ({ time, to })));
  if (hit.length === 0) return [];
  const times = hit.flatMap(({ time }) => time ?? []);
  const until = hit.every(({ to }) => to === null) ? "before the run ended" : "while it lasted";
  if (times.length === 0) return [`${done.replace(reaction, `not ${reaction}`)} by all peers ${until}`];
  const [longest, missed] = [times.reduce((a, b) => Math.max(a, b)), hit.length - times.length];
  const when = longest === 0 ? "at once" : `${times.length > 1 ? "within" : "after"} ${formatDuration(longest)}`;
  return [`${done} ${when}${missed === 0 ? "" : ` (${missed} of ${hit.length} times not by all peers)`}`];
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
    return `${countOf(nodes.size, "live node")} still cut off at the end, for ${formatMetric(longest, "ns", true)}`;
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
  const [before, after] = [wire.before ?? traffic.before, wire.after ?? traffic.after];
  return before === after ? 1 : after / before;
}

function worstBy<Item>(items: readonly Item[], badness: (item: Item) => number): Item {
  return items.reduce((a, b) => (badness(b) > badness(a) ? b : a));
}
