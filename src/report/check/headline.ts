import { assertDefined } from "../../kernel/assert.ts";
import { sum } from "../../kernel/sum.ts";
import { attribute } from "../compare/attribution.ts";
import { formatDifference, relativeOf } from "../compare/change-words.ts";
import { type Change, type Comparison, isNoticeable, isUnclear } from "../compare/comparison.ts";
import { mostSignificant, uncomparedFingerprints } from "../compare/comparison-text.ts";
import { formatDeliveryGap } from "../compare/delivery-gap.ts";
import { countOf } from "../format.ts";
import { keyMetrics } from "../run/key-metrics.ts";
import type { BaselineComparison } from "./baseline-comparison.ts";
import { type CheckedScenario, outcomeOf } from "./checked.ts";
import { formatGateWith } from "./threshold/text.ts";

/**
 * The result of a scenario in a few words, without its name, as all reporters print it.
 * `better and worse: payload bytes -10.1 %, mainly stamps; slower: dissemination.t99.p50 +2338 %`.
 */
export function headline(checked: CheckedScenario): string {
  const { failed, seeds, expectations, comparison } = checked;
  switch (outcomeOf(checked)) {
    case "failed":
      return `${failed.length} of ${countOf(seeds.length, "run")} failed`;
    case "violated":
      return formatViolation(expectations) + (comparison?.verdict === "changed" ? `; ${formatChange(comparison)}` : "");
    default:
      if (comparison !== null) return formatChange(comparison);
      return expectations.length === 0 ? "no baseline to compare with" : "meets its expectations";
  }
}

/** `violates bytes.total and 1 more expectation`; at least one must be violated. */
export function formatViolation(expectations: CheckedScenario["expectations"]): string {
  const violated = expectations.filter(({ met }) => !met);
  const more = violated.length > 1 ? ` and ${countOf(violated.length - 1, "more expectation")}` : "";
  return `violates ${assertDefined(violated[0]).label}${more}`;
}

/** Whether the scenario got better or worse overall, by how much, and where. */
export function formatChange(comparison: BaselineComparison): string {
  const { verdict, changes, gate, shortfall, redefined = [] } = comparison;
  if (verdict === "same" && redefined.length > 0) return "the same events as recorded";
  if (verdict === "same")
    return comparison.fingerprintsCompared ? "as recorded" : `the same metrics; ${uncomparedFingerprints}`;
  if (gate !== undefined) return formatGateWith(gate, shortfall);
  if (changes.length === 0) return "other events, with the same metrics";
  const told = tellings(comparison).map(({ words }) => words);
  return `${verdict === "tolerated" ? "within tolerance: " : ""}${overallOf(comparison)}: ${told.join("; ")}`;
}

export type Overall = "better" | "worse" | "better and worse" | "different";

/** The direction of the changes that a headline names. */
export function overallOf(comparison: BaselineComparison): Overall {
  const result = comparison.gate?.result;
  if (result !== undefined) return result === "better" || result === "worse" ? result : "different";
  const directions = new Set(tellings(comparison).map(({ direction }) => direction));
  if (directions.has("better") && directions.has("worse")) return "better and worse";
  return directions.has("worse") ? "worse" : directions.has("better") ? "better" : "different";
}

interface Telling {
  readonly direction: Change["direction"];
  readonly words: string;
}

/** A loss comes first. That there was merely less to deliver matters only next to a saving. */
function tellings(comparison: Comparison): Telling[] {
  const { changes, shortfall } = comparison;
  // Tolerated changes are not the reason for a failure.
  const intolerable = changes.filter(({ isTolerated }) => !isTolerated);
  const telling = tellingChanges({ ...comparison, changes: intolerable.length > 0 ? intolerable : changes });
  if (shortfall === null) return [...recovered(changes), ...telling];
  const less = { direction: "worse", words: formatDeliveryGap(shortfall) } as const;
  if (shortfall.isLoss) return [less, ...telling];
  return savesAnything(comparison) ? [...telling, less] : telling;
}

/** Whether any key metric looks better. */
export function savesAnything({ changes }: Comparison): boolean {
  return changes.some(({ metric, direction }) => direction === "better" && keyMetrics.has(metric.name));
}

/** Healing a split costs bytes, which alone would read as a regression. */
function recovered(changes: readonly Change[]): Telling[] {
  const change = changes.find(({ metric }) => metric.name === "dissemination.incomplete");
  if (change?.direction !== "better" || change.after !== 0) return [];
  return [{ direction: "better", words: "delivered more: every update now reaches every node" }];
}

/** Bytes, then time; what changed most of the rest where neither did. */
function tellingChanges(comparison: Comparison): Telling[] {
  const areas = new Map(attribute(comparison).map((attribution) => [attribution.area, attribution]));
  // A table of baselines may hold a total without the part that changed.
  const total = (name: string) => comparison.changes.find(({ metric }) => metric.name === name);
  const [payload, wire] = [total("bytes.total"), total("bytes.wire")];
  const telling: Telling[] = [];
  if (payload !== undefined) telling.push(formatSum("payload bytes", payload, areas.get("bytes")?.parts ?? []));
  else if (wire !== undefined) telling.push(formatSum("bytes on the wire", wire, areas.get("wire")?.parts ?? []));
  // The representative time metrics, with the largest change first.
  const times = areas.get("time")?.parts ?? [];
  const shown = new Set(mostSignificant(times));
  const time = times.find((change) => shown.has(change) && change.direction !== "neither" && isWorthAWord(change));
  if (time !== undefined) telling.push(formatTime(time));
  if (telling.length > 0) return telling;
  return mostSignificant(comparison.changes)
    .slice(0, 2)
    .map((change) => ({ direction: change.direction, words: `${change.metric.name} ${formatAmount(change)}` }));
}

/** A time that changed by less than a thousandth is left out when bytes changed. */
function isWorthAWord(change: Change): boolean {
  return comesOrGoes(change) > 0 || isNoticeable(change);
}

/** A part that makes up more than half of all that moved is named. */
function formatSum(name: string, total: Change, parts: readonly Change[]): Telling {
  const amounts = parts.map(({ difference }) => Math.abs(difference ?? 0));
  const all = sum(amounts);
  const [most] = parts;
  const mainly =
    most !== undefined && assertDefined(amounts[0]) * 2 > all
      ? `, mainly ${most.metric.name.replace(/^(?:protocol\.)?\w+\./, "")}`
      : "";
  return { direction: total.direction, words: `${name} ${formatAmount(total)}${mainly}` };
}

function formatTime(change: Change): Telling {
  const { metric, direction } = change;
  const worse = direction === "worse";
  if (comesOrGoes(change) > 0) {
    return { direction, words: `${metric.name} ${worse ? "no longer reached" : "now reached"}${someSeeds(change)}` };
  }
  const word = metric.unit === "ns" ? (worse ? "slower" : "faster") : direction;
  return { direction, words: `${word}: ${metric.name} ${formatAmount(change)}` };
}

function someSeeds(change: Change): string {
  const count = comesOrGoes(change);
  const { length } = change.pairs;
  return count === length ? "" : ` for ${count} of ${countOf(length, "seed")}`;
}

/** Counts the seeds in which only one side has a value for the metric. */
function comesOrGoes({ pairs }: Change): number {
  return pairs.filter(({ before, after }) => (before === null) !== (after === null)).length;
}

/** Runs that differ from seed to seed may show a change where there is none. */
function formatAmount(change: Change): string {
  const amount = relativeOf(change) || formatDifference(change);
  return change.metric.worse !== "neither" && isUnclear(change) ? `${amount} (unclear)` : amount;
}
