import { type Duration, microsecond, millisecond, nanosecond, second } from "../../kernel/time.ts";
import { show } from "../written.ts";

/**
 * The words of a column's name in lower case, between single spaces: `avgRTT_ms` and `Avg RTT (ms)` are `avg rtt ms`.
 */
export function headingWords(heading: string): string {
  return heading
    .slice(0, maxHeading)
    .normalize("NFKC")
    .replace(/(rtt|latency|delay|time)([nuμm]s)\b/giu, "$1 $2")
    .replace(/(\p{Ll})(\p{Lu})/gu, "$1 $2")
    .toLowerCase()
    .replace(/[^\p{L}\p{N}%]+/gu, " ")
    .trim();
}

/** Longer cells are no names. */
const maxHeading = 200;

/** Names the columns that were not read, if there are any. */
export function ignoredColumns(headings: readonly string[]): string[] {
  if (headings.length === 0) return [];
  const more = headings.length > maxNamed ? ` and ${headings.length - maxNamed} more` : "";
  return [`ignored columns: ${headings.slice(0, maxNamed).map(show).join(", ")}${more}`];
}

const maxNamed = 30;

const timeUnits: readonly (readonly [RegExp, Duration])[] = [
  [/^(?:ns|nsecs?|nanos|nanosec(?:ond)?s?)$/, nanosecond],
  [/^(?:[uµμ]s|[uµμ]secs?|micros|microsec(?:ond)?s?)$/u, microsecond],
  [/^(?:ms|msecs?|millis|millisec(?:ond)?s?)$/, millisecond],
  [/^(?:s|secs?|seconds?)$/, second],
];

/** Nanoseconds of a unit in any of its spellings; undefined for another word. */
export function timeUnitOf(word: string): Duration | undefined {
  const lower = word.toLowerCase();
  return timeUnits.find(([pattern]) => pattern.test(lower))?.[1];
}

/** The unit that the name of a column states, as in `avg_ms`, `latency (us)`, `rtt_seconds_p50`; undefined for none. */
export function unitIn(heading: string): Duration | undefined {
  const words = headingWords(heading).split(" ");
  // "us" is a country, too, and "s" and "second" are other things in the midst of a name.
  const isUnit = (word: string, index: number) =>
    !/^(?:us|s|second)$/.test(word) ||
    (index === words.length - 1 && !/(?:from|to|in) US$/.test(heading)) ||
    /^(?:rtt|latency|delay|time)$/.test(words[index - 1] ?? "");
  return words.filter(isUnit).map(timeUnitOf).findLast(Boolean);
}

/** The unit that a title or comment gives latencies: "Round trips in microseconds", "RTT (µs)", "unit: s". */
export function unitInSentence(sentence: string): Duration | undefined {
  const pattern =
    /\b(?:rtts?|latenc(?:y|ies)|round.?trips?|pings?|delays?|values|units?)\b[^.;:([]{0,40}?(?:\bin |[([]|[:=] ?)(\p{L}+)(?=$|[^\p{L}-])/giu;
  const words = Array.from(sentence.slice(0, 1000).matchAll(pattern), ([, word = ""]) => word);
  return words
    .filter((word) => word !== "US")
    .map(timeUnitOf)
    .find(Boolean);
}

export function unitName(unit: Duration): string {
  return unit === second ? "s" : unit === millisecond ? "ms" : unit === microsecond ? "µs" : "ns";
}

/** Whether a column is named as a length, with or without a unit. */
export function isDistance(heading: string): boolean {
  const words = headingWords(heading);
  const isTime = unitIn(heading) !== undefined || latencyWords.test(words);
  return !isTime && /\b(?:dist(?:ance)?|length|km|kilomet(?:er|re)s|miles)\b/.test(words);
}

/** The metres of the unit that a column of distances states, as in `length_km`; undefined for none. */
export function metresIn(heading: string): number | undefined {
  const words = isDistance(heading) ? headingWords(heading) : "";
  if (/\b(?:km|kilomet(?:er|re)s)\b/.test(words)) return 1000;
  if (/\b(?:mi|miles)\b/.test(words)) return 1609.344;
  return /\b(?:m|met(?:er|re)s)\b/.test(words) ? 1 : undefined;
}

/** What a name says that latencies are; undefined where it says neither. */
export function directionIn(heading: string): "round-trip" | "one-way" | undefined {
  const words = headingWords(heading);
  const isOneWay = /\b(?:one ?way|1 ?way|owd|owl|half rtt)\b/.test(words);
  if (isOneWay) return "one-way";
  return /\b(?:s?rtt|round ?trip|two ?way)/.test(words) ? "round-trip" : undefined;
}

const sourceWords = /\b(?:from|source|src|origin|client|sender)\d*\b/;
const targetWords = /\b(?:to|destination|dest|dst|target|server|peer|receiver)\d*\b/;

/** Which end of a pair a column names. `from\to` names neither: it is the corner of a matrix. */
export function endIn(heading: string): "from" | "to" | undefined {
  const words = headingWords(heading);
  const [isSource, isTarget] = [sourceWords.test(words), targetWords.test(words)];
  return isSource === isTarget ? undefined : isSource ? "from" : "to";
}

/** The columns of the source and the destination, if a header names both. */
export function endsIn(headings: readonly string[]): [from: number, to: number] | undefined {
  const ends = headings.map(endIn);
  return ends.includes("from") && ends.includes("to") ? [ends.indexOf("from"), ends.indexOf("to")] : undefined;
}

const latencyWords = /rtt|latenc|\bping\b|delay|round ?trip/;
const otherMeasures =
  /%|\b(?:loss|lost|pct|percent|jitter|m?dev|std(?:dev)?|sd|var(?:iance)?|count|samples|sent|rcvd|received|packets|timestamp|date|id|port|size|bytes|bandwidth|bw|throughput|[kmg]bps|ttl|hops|distance|km|miles|cost|price|errors?|timeout|interval)\b/;
const spread = /\b(?:min|max|minimum|maximum|best|worst|last|p\d+|\d+th)\b/;

/** Whether the name of a column says that it holds something else than latencies. */
export function isOtherMeasure(heading: string): boolean {
  return otherMeasures.test(headingWords(heading));
}

/** Whether a name such as `age_s` has nothing but its unit in common with a latency. */
export function isOtherTime(heading: string): boolean {
  const words = headingWords(heading).split(" ");
  const rest = words.filter((word) => timeUnitOf(word) === undefined && !/^(?:|in|time|weight|value|lat)$/.test(word));
  return rest.length > 0 && !Number.isFinite(latencyRank(rest.join(" ")));
}

/** How well the name of a column fits a typical latency, 0 being best; infinite where it says nothing of latencies. */
export function latencyRank(heading: string): number {
  if (isOtherMeasure(heading)) return Number.POSITIVE_INFINITY;
  const words = headingWords(heading);
  const isLatency = latencyWords.test(words);
  const [isMean, isMedian] = [/\b(?:avg|mean|average)/.test(words), /median|\bp50\b/.test(words)];
  const isAlone = words.split(" ").filter((word) => timeUnitOf(word) === undefined).length === 1;
  const ranks = [
    isMean && isLatency,
    isMean && isAlone,
    isMedian && (isLatency || isAlone),
    isLatency && !spread.test(words),
    directionIn(heading) === "one-way",
    isLatency,
    isMean || isMedian,
    unitIn(heading) !== undefined,
  ];
  return ranks.includes(true) ? ranks.indexOf(true) : Number.POSITIVE_INFINITY;
}
