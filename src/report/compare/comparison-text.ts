import { assertDefined } from "../../kernel/assert.ts";
import type { Time } from "../../kernel/time.ts";
import { formatCount } from "../../kernel/units.ts";
import { andMore, countOf, elidedList, shortList } from "../../kernel/words.ts";
import { prefixEntry } from "../../scenario/metrics/by-key.ts";
import { rowLabel } from "../scorecard/rows.ts";
import { alignedTable } from "../text-table.ts";
import { type Attribution, attribute } from "./attribution.ts";
import { exactMetric, formatDifference, relativeOf } from "./change-words.ts";
import { bySize, type Change, type Comparison, isNoticeable, isUnclear } from "./comparison.ts";

/** Where two runs diverge, and the events there, as far as they are known. */
export interface ShownDivergence {
  readonly seed: number;
  /** Null where the event is not known exactly. */
  readonly time: Time | null;
  readonly words: string;
  readonly lines: readonly string[];
}

export const uncomparedFingerprints = "fingerprints cannot be compared, only metrics";

/** Shortens a list of names, since an upgrade may add dozens. */
export function someNames(names: readonly string[]): string {
  return shortList(names, names.length > 4 ? 3 : 4, " metrics");
}

/** What differs, for people: plain text of lines without an end of line, the longest about 100 columns. */
export function comparisonLines(comparison: Comparison, divergence: ShownDivergence | null): string[] {
  const { changes, divergences } = comparison;
  const lines = changeLines(changes);
  lines.push(...attribute(comparison).map(formatAttribution));
  lines.push(...uncomparedLines(comparison));
  if (changes.length === 0 && divergences.length > 0) lines.push("no metric differs, but the events do");
  if (divergence !== null)
    lines.push(formatFirstDifference(comparison, divergence), ...divergence.lines.map((line) => `  ${line}`));
  return lines;
}

/** Says which metrics and fingerprints could not be compared. */
export function uncomparedLines({ unpaired, fingerprintsCompared }: Comparison): string[] {
  return [
    ...(unpaired.length === 0 ? [] : [`not compared (missing on one side): ${someNames(unpaired)}`]),
    ...(fingerprintsCompared ? [] : [uncomparedFingerprints]),
  ];
}

/** Says where the events first differ, and in how many seeds they do. */
export function formatFirstDifference({ divergences, seeds }: Comparison, { seed, words }: ShownDivergence): string {
  const others =
    divergences.length > 1 ? ` (${divergences.length} of ${seeds.length} seeds differ in their events)` : "";
  return `first difference: seed ${seed}: ${words}${others}`;
}

/** The rows of the most significant changes, and how many more there are. */
export function changeLines(changes: readonly Change[]): string[] {
  const telling = mostSignificant(changes);
  const lines = comparisonRows(telling);
  const more = changes.length - telling.length;
  if (more > 0) lines.push(`and ${countOf(more, "more metric")}`);
  return lines;
}

/** `stamps -543 MiB, infos +1.2 KiB (node +1 KiB)`: in which parts, the one that moved most first. */
export function formatAttribution(attribution: Attribution): string {
  const { area, parts } = attribution;
  const most = parts.slice(0, maxParts).map((part) => {
    const name = area === "bytes" || area === "wire" ? part.metric.name.replace(/^\w+\./, "") : part.metric.name;
    const of = formatDetails(detailsOfPart(attribution, part.metric.name));
    return `${name} ${formatDifference(part)}${area === "bytes" || area === "wire" ? "" : relativeIn(part)}${of}`;
  });
  return `${areaNames[area]}: ${[...most, ...andMore(parts, maxParts)].join(", ")}`;
}

const maxParts = 4;

const areaNames = {
  bytes: "payload bytes",
  wire: "transport overhead",
  time: "time",
  overlay: "overlay",
} as const;

function relativeIn(change: Change): string {
  const relative = relativeOf(change);
  return relative === "" ? "" : ` (${relative})`;
}

export function detailsOfPart({ keys, ownParts }: Attribution, part: string): readonly Change[] {
  return { "bytes.infos": keys, "bytes.envelope": ownParts }[part] ?? [];
}

export function detailName({ metric: { name } }: Change): string {
  return prefixEntry(name)?.keys ?? name.replace("protocol.parts.", "");
}

function formatDetails(details: readonly Change[]): string {
  const changes = details.map((change) => `${detailName(change)} ${formatDifference(change)}`);
  return changes.length === 0 ? "" : ` (${elidedList(changes, 3)})`;
}

/** The rows of the scorecard that changed noticeably, or else the other metrics that changed most; the largest change first. */
export function mostSignificant(changes: readonly Change[]): readonly Change[] {
  const sorted = changes.toSorted(bySize);
  const key = sorted.filter(({ metric }) => rowLabel(metric.name) !== metric.name);
  const noticeable = key.filter(isNoticeable);
  if (noticeable.length > 0) return noticeable;
  return key.length > 0 ? key : sorted.slice(0, 12);
}

/** One line for each: name, both values, difference, in per cent, and what that is: worse or better. */
export function comparisonRows(changes: readonly Change[]): string[] {
  const rows = changes.map((change) => {
    const [before, ...rest] = changeCells(change);
    return [change.metric.name, before, "→", ...rest];
  });
  return alignedTable("lrrrrrl", rows);
}

/** Both values, difference, in per cent, and what that is: worse, better, or unclear between seeds. */
export function changeCells(change: Change): [string, string, string, string, string] {
  const { metric, before, after, pairs, censored } = change;
  return [
    exactMetric(metric, before ?? assertDefined(pairs[0]).before, censored.before),
    exactMetric(metric, after ?? assertDefined(pairs[0]).after, censored.after),
    formatDifference(change),
    relativeOf(change),
    judgementOf(change),
  ];
}

function judgementOf(change: Change): string {
  const { direction, isTolerated, isFromLoss } = change;
  if (isFromLoss) return "no gain";
  if (isTolerated) return "tolerated";
  if (direction !== "neither") return direction;
  return isUnclear(change) ? "unclear" : "";
}

/** "the first 272 of 12,345 events are the same, the 273rd is not". */
export function formatDivergence({ after, by }: { after: number; by: number }, events: number): string {
  const same = after === 0 ? "" : `the first ${countOf(after, "event")} of ${formatCount(events)} are the same; `;
  return by === after + 1
    ? `${same}event ${formatCount(by)} is the first that differs`
    : `${same}the first that differs is one of ${formatCount(after + 1)} to ${formatCount(by)}`;
}
