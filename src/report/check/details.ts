import { exactPercent } from "../../kernel/units.ts";
import { attribute } from "../compare/attribution.ts";
import type { Change } from "../compare/comparison.ts";
import { formatAttribution, formatFirstDifference, someNames, uncomparedLines } from "../compare/comparison-text.ts";
import { usualThreshold } from "../scorecard/rule.ts";
import type { Scorecard } from "../scorecard/scorecard.ts";
import { type BaselineComparison, hasSameEvents } from "./baseline-comparison.ts";
import { checkScorecard, recordScorecard } from "./check-scorecard.ts";
import { type CheckedScenario, lacksRows, outcomeOf, type Recording } from "./checked.ts";
import { emptyAdvice } from "./empty-baseline.ts";
import { hasOtherTotal } from "./overall.ts";
import { decidingOutliers, mayBeNoise } from "./threshold/gate.ts";
import { outlierLines, sensitivityLines, undecidedAdvice } from "./threshold/text.ts";

/** What the reporters say about one scenario, in the order of reading. Each of them only lays it out. */
export interface Details extends ComparisonDetails {
  /** The failed runs, or else the violated expectations. */
  readonly problems: readonly {
    readonly state: "failed" | "violated";
    readonly subject: string;
    readonly text: string;
  }[];
  /** The events around the first difference, which `sources` ends with. */
  readonly events: readonly string[];
  /** What to do next. */
  readonly advice: readonly string[];
}

export interface ComparisonDetails {
  /** What changed since the recording, and what could not be compared. */
  readonly notes: readonly string[];
  /** Null where a run failed. */
  readonly scorecard: Scorecard | null;
  /** Without a threshold: the metrics that differ. */
  readonly changes: readonly Change[];
  /** The seeds, message parts and keys that a change comes from. */
  readonly sources: readonly string[];
}

const nothing: Details = { problems: [], notes: [], scorecard: null, changes: [], sources: [], events: [], advice: [] };

export function detailsOf(checked: CheckedScenario, recording: Recording): Details {
  const { failed, expectations, comparison, current, divergence } = checked;
  if (failed.length > 0)
    return {
      ...nothing,
      problems: failed.map(({ seed, reason }) => ({ state: "failed", subject: `seed ${seed}`, text: reason })),
    };
  const compared =
    comparison === null
      ? { ...nothing, scorecard: current && recordScorecard(current, checked.addedRows) }
      : comparisonDetails(comparison);
  return {
    ...compared,
    problems: expectations
      .filter(({ met }) => !met)
      .map(({ label, words }) => ({ state: "violated", subject: label, text: words })),
    sources: [
      ...compared.sources,
      ...(comparison && divergence ? [formatFirstDifference(comparison, divergence)] : []),
    ],
    events: divergence?.lines ?? [],
    advice: adviceOn(checked, recording),
  };
}

export function comparisonDetails(comparison: BaselineComparison): ComparisonDetails {
  const { gate, verdict, changes } = comparison;
  const scorecard = checkScorecard(comparison);
  if (verdict === "same") return { ...nothing, scorecard, notes: redefinitions(comparison) };
  const notes = notesOn(comparison);
  if (gate === undefined) return { notes, scorecard, changes, sources: attribute(comparison).map(formatAttribution) };
  const parts = hasOtherTotal(comparison) ? gate.sources.map(formatAttribution) : [];
  const outliers = gate.metrics.flatMap(outlierLines);
  const sources = decidingOutliers(gate).length > 0 ? [...outliers, ...parts] : [...parts, ...outliers];
  return { notes, scorecard, changes: [], sources };
}

function notesOn(comparison: BaselineComparison): string[] {
  const { sameSettings, changedInputs = sameSettings ? [] : ["settings"] } = comparison;
  return [
    ...(changedInputs.length === 0 ? [] : [`changed since the baseline: ${changedInputs.join("; ")}`]),
    ...redefinitions(comparison),
    ...uncomparedLines(comparison),
  ];
}

function redefinitions(comparison: BaselineComparison): string[] {
  const { redefined = [], corrections = [] } = comparison;
  if (redefined.length === 0) return [...corrections];
  const effect = hasSameEvents(comparison) ? "not compared" : "may differ for that reason alone";
  return [`definition changed since the baseline (${effect}): ${someNames(redefined)}`, ...corrections];
}

function adviceOn(checked: CheckedScenario, recording: Recording): string[] {
  const { comparison, sensitivity, seeds, commands } = checked;
  if (recording === "done" && checked.empty !== undefined)
    return [`${checked.empty}, so checks will be undecided`, emptyAdvice];
  if (recording === "done" && sensitivity !== undefined) return sensitivityLines(sensitivity, seeds.length);
  if (recording !== "none" || comparison === null || commands === undefined) return [];
  const { gate, redefined = [], changedSections = [] } = comparison;
  const seed = suspectSeed(comparison);
  const advice = seed === null ? [] : [`replay: ${commands.replay(seed)}`];
  if (outcomeOf(checked) === "violated") return advice;
  const strict = "undecided fails with --strict";
  if (comparison.empty !== undefined) return [`${emptyAdvice}; ${strict}`];
  if (gate?.result === "undecided") advice.push(`${undecidedAdvice(gate, comparison.after.runs)}; ${strict}`);
  if (lacksRows(checked)) advice.push("this baseline lacks rows that are judged today; record it again (--update)");
  // With --set, recording would not give what was compared.
  if (commands.record === null) return advice;
  if (gate?.result === "worse") advice.push(`if this is intended, record it: ${commands.record}`);
  else if (gate?.result === "better") advice.push(`to keep the improvement, record it: ${commands.record}`);
  else if (redefined.length > 0) advice.push(`to record with today's definitions: ${commands.record}`);
  if (gate === undefined && changedSections.length === 0 && mayBeNoise(comparison))
    advice.push(
      `this may be only noise; to fail on regressions alone, use baseline: { threshold: ${exactPercent(usualThreshold)} }`,
    );
  return advice;
}

/** The seed that best shows why a check with a threshold did not pass; null for any other check. */
export function suspectSeed({ gate }: BaselineComparison): number | null {
  if (gate?.result !== "worse" && gate?.result !== "undecided") return null;
  const suspects = gate.metrics.filter(({ result }) => result === gate.result);
  return (suspects.find(({ outliers }) => outliers.length > 0) ?? suspects[0])?.worstSeed ?? null;
}
