import type { Time } from "../../kernel/time.ts";
import { countOf } from "../../kernel/words.ts";
import type { FaultMeasurement } from "../../measure/measurements.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Report } from "../run/report.ts";
import { visibleLine } from "../safe-text.ts";
import type { Band } from "./picture.ts";
import { colours } from "./style.ts";

type Timed = Pick<Scenario, "warmup"> & { readonly measure: Pick<Scenario["measure"], "from" | "to"> };

export type NamedFault = Pick<FaultMeasurement, "from" | "to" | "words">;

/** What the bands of one scenario are made from. `faults` has those of each run. */
export interface BandTimeline extends Timed {
  readonly faults: readonly (readonly NamedFault[])[];
}

export function timelineOf({
  scenario: { measure, warmup = 0 },
  runs,
}: Pick<Report, "scenario" | "runs">): BandTimeline {
  return { measure, warmup, faults: runs.map(({ measurements }) => measurements.faults) };
}

/** The warm-up and the faults of some reports, for an axis of virtual time that ends at `end`, or with the runs. */
export function timeBands(sides: readonly Pick<Report, "scenario" | "runs">[], end?: Time): Band[] {
  const runs = sides.flatMap(({ runs }) => runs);
  const until = end ?? runs.reduce((last, { measurements }) => Math.max(last, measurements.endTime), 0);
  return bandsOf(sides.map(timelineOf), until);
}

export function bandsOf(timelines: readonly BandTimeline[], end: Time): Band[] {
  const faults = timelines.flatMap(({ faults }) => faults);
  return [...unmeasuredBands(timelines, end), ...faultBands(faults, end)];
}

/** The time that no scenario's scorecard covers. */
export function unmeasuredBands(scenarios: readonly Timed[], end: Time): Band[] {
  if (scenarios.length === 0) return [];
  const opens = Math.min(...scenarios.map(({ measure }) => measure.from ?? 0));
  const closes = Math.max(...scenarios.map(({ measure }) => measure.to ?? end));
  const spans = [
    { from: 0, to: opens, label: scenarios.every(({ warmup }) => warmup) ? "warm-up" : "not measured" },
    { from: closes, to: end, label: "not measured" },
  ];
  return spans
    .filter(({ from, to }) => to > from)
    .map((span) => ({ ...span, colour: colours.unmeasured, isUnmeasured: true }));
}

/** More than these are named by kind. */
const maxNamed = 4;

/** Labelled bands for the faults of some runs. A fault that never ended reaches to `end`. */
export function faultBands(runs: readonly (readonly NamedFault[])[], end: Time): Band[] {
  const all = bandsByStart(runs, end);
  if (all.length <= maxNamed) return all.flatMap((band) => withCommonPart(band, runs, end));
  // One partition must not get lost among many crashes.
  const byKind = [...new Set(runs.flat().map(kindOf))]
    .flatMap((kind) => {
      const ofKind = runs.map((faults) => faults.filter((fault) => kindOf(fault) === kind));
      const bands = bandsByStart(ofKind, end);
      const counts = ofKind.map(({ length }) => length);
      const [fewest, most] = [Math.min(...counts), Math.max(...counts)];
      const times = most > 1 ? `, ${fewest < most ? "up to " : ""}${countOf(most, "time")}` : "";
      const label = kind + (times || (bands.length > 1 ? " at varying times" : ""));
      return merged(bands).map((band, index) => ({ ...band, label: index === 0 ? label : "" }));
    })
    .sort((a, b) => a.from - b.from);
  return withSharedLabels(byKind, end / 20);
}

/** Where a fault is shorter in some runs, a second band darkens the time that all have in common. */
function withCommonPart(band: Band, runs: readonly (readonly NamedFault[])[], end: Time): Band[] {
  const ends = runs
    .map((faults) => faults.filter(({ from }) => from === band.from).map(({ to }) => to ?? end))
    .flatMap((own) => (own.length === 0 ? [] : Math.max(...own)));
  const to = Math.min(...ends);
  return to < band.to ? [band, { ...band, to }] : [band];
}

/** Bands that begin within `reach` share a label, since a stack of labels would squeeze the curves. */
function withSharedLabels(bands: readonly Band[], reach: Time): Band[] {
  const all = bands.map((band) => ({ ...band }));
  let first: (typeof all)[number] | undefined;
  for (const band of all.filter(({ label }) => label)) {
    if (first === undefined || band.from - first.from > reach) first = band;
    else [first.label, band.label] = [`${first.label} + ${band.label}`, ""];
  }
  return all;
}

function kindOf({ words }: Pick<NamedFault, "words">): string {
  return /^(?:power off|link down|UDP outage|\S+)/.exec(words)?.[0] ?? "fault";
}

/** A band for each moment at which faults begin in any of the runs. */
function bandsByStart(runs: readonly (readonly NamedFault[])[], end: Time): Band[] {
  const all = runs.flatMap((faults, run) => faults.map((fault) => ({ ...fault, run })));
  return [...Map.groupBy(all, ({ from }) => from)]
    .sort(([a], [b]) => a - b)
    .map(([from, faults]) => ({
      from,
      to: faults.reduce((last, { to }) => Math.max(last, to ?? end), from),
      label: labelOf(faults, runs.length),
    }));
}

/** Many overlapping bands would add up to a solid colour. */
function merged(bands: readonly Band[]): Band[] {
  const spans: Band[] = [];
  for (const band of bands) {
    const last = spans.at(-1);
    if (last === undefined || band.from > last.to) spans.push(band);
    else spans.splice(-1, 1, { ...last, to: Math.max(last.to, band.to) });
  }
  return spans;
}

function labelOf(faults: readonly (NamedFault & { run: number })[], runs: number): string {
  const distinct = <Value>(of: (fault: (typeof faults)[number]) => Value) => [...new Set(faults.map(of))];
  const [names, ends] = [distinct(({ words }) => words), distinct(({ to }) => to)];
  // Where the victims differ, as they do between seeds, the kind of fault remains.
  const kinds = names.length === 1 ? names : distinct(kindOf);
  return [
    withShortNames(kinds.join(" and "), 70),
    ends.length > 1 ? "of varying length" : ends[0] === null && "for good",
    distinct(({ run }) => run).length < runs && "in some runs",
  ]
    .filter(Boolean)
    .join(", ");
}

/** For a narrow panel: what `labelOf` says of a fault's length and runs, after its kind alone. */
export function briefLabel(label: string): string {
  const [, words = "", rest] = /^(.*?)(, (?:of varying length|in some runs).*)$/.exec(label) ?? [];
  return rest === undefined || words.includes(" and ") ? label : kindOf({ words }) + rest;
}

/** Long names lose as much of their middle as they must, so that each can still be told from the others. */
function withShortNames(words: string, maxLength: number): string {
  const fitting = [32, 24, 20, 16, 12].map((room) =>
    words.replace(/[^\s,:]+/g, (name) =>
      name.length <= room ? name : `${name.slice(0, room / 2)}…${name.slice(1 - room / 2)}`,
    ),
  );
  const text = [words, ...fitting].find(({ length }) => length <= maxLength);
  return text ?? visibleLine(fitting.at(-1) ?? words, maxLength);
}
