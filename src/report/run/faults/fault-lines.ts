import { assertDefined } from "../../../kernel/assert.ts";
import { formatDuration } from "../../../kernel/units.ts";
import { formatEffect, namesOf } from "../../../measure/faults/fault-words.ts";
import type { FaultMeasurement } from "../../../measure/measurements.ts";
import { faultSeries } from "../../../scenario/faults/series.ts";
import type { Report, ReportedRun } from "../report.ts";
import type { ReportedScenario } from "../reported-scenario.ts";
import { formatSeries } from "./format-fault.ts";
import { formatImpact, type ImpactText } from "./impact-words.ts";

/** A fault and what it did, for every summary. */
export interface FaultLine extends ImpactText {
  /** When it struck, whom, and for how long. */
  readonly what: string;
}

export function sentenceOf({ what, effects }: FaultLine): string {
  return effects.length === 0 ? what : `${what}: ${effects.join("; ")}`;
}

/** A line for each series of faults. Of one that struck several times, or in several seeds, the worst case. */
export function faultLines({
  scenario,
  runs,
  hasOldFingerprints,
  interrupted,
}: Pick<Report, "scenario" | "runs" | "hasOldFingerprints" | "interrupted">): FaultLine[] {
  // Such a report is from before faults were measured.
  const unmeasured = hasOldFingerprints ? "its effects were not recorded" : "never occurred";
  const first = assertDefined(runs[0]);
  if (first.measurements.faults.some(({ impact }) => impact === undefined)) return linesOfEach(first);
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
export function occurrenceLines({
  scenario,
  runs,
  interrupted,
}: Pick<Report, "scenario" | "runs" | "interrupted">): FaultLine[] {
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
  const forms = struck.map((one) => wordsWith(one, [1]));
  const distinct = [...new Set(forms)];
  const named = distinct.slice(0, distinct.length > maxNamed ? 1 : maxNamed).map((form) => {
    const alike = struck.filter((_, index) => forms[index] === form);
    const nodes = [...new Set(alike.flatMap(({ impact }) => impact?.nodes ?? []))];
    const inTurn = alike.some(({ impact }) => impact?.nodes.length !== nodes.length) ? " in turn" : "";
    return wordsWith(assertDefined(alike[0]), nodes) + inTurn;
  });
  return named.join(", ") + (named.length < distinct.length ? " and similar faults" : "");
}
