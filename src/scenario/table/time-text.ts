// Dates and times as logs write them. Scenarios are resolved by pure code, which has no calendar of its own.

import { type Duration, hour, minute, second } from "../../kernel/time.ts";
import { timeUnitOf } from "./headings.ts";

export interface WrittenSpan {
  readonly length: Duration;
  /** The smallest unit in its text, to which it may have been rounded. */
  readonly unit: Duration;
}

/** Like `timeUnitOf`, with the units that are too long for latencies. */
export function spanUnitOf(word: string): Duration | undefined {
  if (/^min(?:ute)?s?$/i.test(word)) return minute;
  if (/^(?:h|hrs?|hours?)$/i.test(word)) return hour;
  return /^(?:d|days?)$/i.test(word) ? 24 * hour : timeUnitOf(word);
}

const spanPart = /\+?((?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?)(\s*)(\p{L}*),?\s*/iuy;

/**
 * Reads `90 s`, `1m30s`, `1 hr, 5 mins`, `0:01:30`, `2 days 0:01:30`, `PT90S`, or a plain number of `plainUnit`.
 * Undefined for other text.
 */
export function readSpan(written: string, plainUnit?: Duration): WrittenSpan | undefined {
  const text = written
    .replace(/^P(\d+D)?(?:T|$)/, "$1")
    .replace(/(?<=^| )(\d{1,4}):([0-5]\d):([0-5]\d)(?:[.,](\d+))?$/, "$1h$2m$3.$4s");
  let span: WrittenSpan = { length: 0, unit: Number.POSITIVE_INFINITY };
  spanPart.lastIndex = 0;
  do {
    const [, digits, space, word = ""] = spanPart.exec(text) ?? [];
    const isPlain = digits === text.replace(/^\+/, "");
    // "5m" is Go's minute, but "5 m" may be a slip for "5 ms".
    const named = /^m$/i.test(space + word) ? minute : spanUnitOf(word);
    const unit = isPlain ? (plainUnit ?? (Number(digits) === 0 ? second : undefined)) : named;
    if (unit === undefined || unit >= span.unit) return undefined;
    span = { length: span.length + Math.round(Number(digits) * unit), unit };
  } while (spanPart.lastIndex < text.length);
  return Number.isFinite(span.length) ? span : undefined;
}

/** How to read `3/4/2026`, which may be in April or in March. */
export type DateOrder = "day first" | "month first";

const months = ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"];

const dateForms = [
  /^(?<year>\d{4})[-/.](?<month>\d\d?)[-/.](?<day>\d\d?)/,
  /^(?<year>19\d\d|20\d\d)(?<month>\d\d)(?<day>\d\d)/,
  /^(?<day>\d\d?)\.(?<month>\d\d?)\.(?<year>\d{4})/,
  /^(?<day>\d\d?)[ /-](?<month>[a-z]{3})[a-z]*[ /-](?<year>\d{4}|(?<=-)\d\d)/i,
  /^(?<month>[a-z]{3})[a-z]* +(?<day>\d\d?),? (?<year>\d{4})/i,
];

const orderedForms: Readonly<Record<DateOrder, RegExp>> = {
  "day first": /^(?<day>\d\d?)[-/.](?<month>\d\d?)[-/.](?<year>\d{4}|\d\d)/,
  "month first": /^(?<month>\d\d?)[-/.](?<day>\d\d?)[-/.](?<year>\d{4}|\d\d)/,
};

const maxTimestamp = 100;

/** The date at the start of a timestamp, and the text after it. */
function splitDate(written: string, order?: DateOrder) {
  if (written.length > maxTimestamp) return undefined;
  const text = written
    .replace(/\s/g, " ")
    .replace(/^(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*,? /i, "")
    // Unix's `date` puts the year last.
    .replace(/^([a-z]{3} +\d\d?)( \d\d:.*)( \d{4})$/i, "$1$3$2");
  const form = [...(order ? [orderedForms[order]] : []), ...dateForms].find((one) => one.test(text));
  if (form === undefined) return undefined;
  const { year = "", month = "", day } = form.exec(text)?.groups ?? {};
  // POSIX's rule for years of two digits.
  const century = year.length > 2 ? 0 : Number(year) < 69 ? 2000 : 1900;
  return {
    year: century + Number(year),
    month: Number(month) || months.indexOf(month.toLowerCase()) + 1,
    day: Number(day),
    rest: text.replace(form, ""),
  };
}

export function isDateAlone(text: string): boolean {
  return splitDate(text, "day first")?.rest === "";
}

/** The microseconds since 1970 of a timestamp, in UTC unless it has an offset; undefined for any other text. */
export function microsecondsOfDate(text: string, order?: DateOrder): number | undefined {
  const date = splitDate(text, order);
  if (date === undefined) return undefined;
  const { year, month, day, rest } = date;
  const days = daysBefore(year, month) + day - 1;
  if (month < 1 || month > 12 || day < 1 || days >= daysBefore(year, month + 1)) return undefined;
  const time = rest === "" ? 0 : microsecondsOfDay(rest);
  return time === undefined ? undefined : days * 86_400e6 + time;
}

/** A zone's name counts only after its offset, as Go writes it: CST alone is one of three zones. */
const timeAfterDate =
  /^(?:T|,? +)([01]?\d|2[0-4]):([0-5]\d)(?::((?:[0-5]\d|60)(?:[.,]\d+)?))? ?([ap]m)? ?(?:Z|UTC|GMT)?(?:([+-])([01]\d)(?::?([0-5]\d))?(?: [a-z]{3,5})?)?$/i;

function microsecondsOfDay(text: string): number | undefined {
  const match = timeAfterDate.exec(text);
  if (match === null) return undefined;
  const part = (group: number) => Number(match[group]?.replace(",", ".") ?? 0);
  const half = match[4]?.toLowerCase();
  if (half === "am" && part(1) > 12) return undefined;
  if (part(1) === 24 && (half !== undefined || part(2) + part(3) > 0)) return undefined;
  const hours = half === undefined ? part(1) : (part(1) % 12) + (half === "pm" ? 12 : 0);
  const offset = (match[5] === "-" ? -1 : 1) * (60 * part(6) + part(7));
  return (60 * hours + part(2) - offset) * 60e6 + Math.round(part(3) * 1e6);
}

/** Days from 1970 to the first of a month. Counting years from March puts the leap day last. */
function daysBefore(year: number, month: number): number {
  const [years, months] = month > 2 ? [year, month - 3] : [year - 1, month + 9];
  const leapDays = Math.floor(years / 4) - Math.floor(years / 100) + Math.floor(years / 400);
  return 365 * years + leapDays + Math.floor((153 * months + 2) / 5) - 719_468;
}
