import { assertDefined } from "../../kernel/assert.ts";
import { changeSize, comesOrGoes } from "../compare/change-words.ts";
import type { Change } from "../compare/comparison.ts";
import { mostSignificant, uncomparedFingerprints } from "../compare/comparison-text.ts";
import { formatDeliveryGap } from "../compare/delivery-gap.ts";
import { meanValueOf } from "../compare/mean-value.ts";
import { countOf } from "../format.ts";
import { rowLabel } from "../scorecard/rows.ts";
import type { BaselineComparison } from "./baseline-comparison.ts";
import { type CheckedScenario, outcomeOf } from "./checked.ts";
import { decisiveChanges, largestChanges, overallOf } from "./overall.ts";
import { formatGateWith } from "./threshold/text.ts";

/**
 * The result of a scenario in a few words, without its name, as all reporters print it.
 * `a trade-off: median update +2338 %, wire bytes -10.1 %`.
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
  const { verdict, changes, gate, shortfall, redefined = [], empty } = comparison;
  if (empty !== undefined) return empty;
  if (verdict === "same" && redefined.length > 0) return "the same events as recorded";
  if (verdict === "same")
    return comparison.fingerprintsCompared ? "as recorded" : `the same metrics; ${uncomparedFingerprints}`;
  if (gate !== undefined) return formatGateWith(gate, shortfall);
  if (changes.length === 0) return "other events, with the same metrics";
  if (shortfall?.isLoss) return formatDeliveryGap(shortfall);
  const largest = largestChanges(comparison);
  const told = (largest.length > 0 ? largest : mostSignificant(decisiveChanges(comparison)).slice(0, 2)).map(
    (change) => `${rowLabel(change.metric.name)} ${formatSize(change, comparison)}`,
  );
  const lighter =
    shortfall !== null && largest.at(-1)?.direction === "better" ? `; ${formatDeliveryGap(shortfall)}` : "";
  return `${verdict === "tolerated" ? "within tolerance: " : ""}${overallOf(comparison)}: ${told.join(", ")}${lighter}`;
}

function formatSize(change: Change, { before, after }: BaselineComparison): string {
  if (!comesOrGoes(change)) return changeSize(change);
  return [before, after].map(({ runs }) => meanValueOf(runs, change.metric).words).join(" → ");
}
