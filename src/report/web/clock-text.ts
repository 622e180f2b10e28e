import { orNull } from "../../kernel/or-null.ts";
import { hour, minute, second, type Time } from "../../kernel/time.ts";
import { parseDuration } from "../../kernel/units.ts";
import type { View } from "./view.ts";

/** The visible part of a run, whose end decides how all its moments are written. */
type Span = Pick<View, "from" | "to">;

const hasMinutes = ({ to }: Span) => to >= 10 * minute;

/** A moment with the decimals that tell it from one that is `step` away: `1.034 s`, `12:03.5`, `1:02:03`. */
export function clockText(time: Time, span: Span, step = (span.to - span.from) / 1000): string {
  const decimals = Math.max(0, Math.min(9, Math.ceil(-Math.log10(step / second) - 1e-9)));
  const text = (time / second).toFixed(decimals);
  if (!hasMinutes(span)) return `${text} s`;
  return text.replace(/^\d+/, (seconds) => {
    const [hours, minutes] = [Math.floor(Number(seconds) / 3600), Math.floor(Number(seconds) / 60)];
    const parts = span.to < hour ? [minutes, Number(seconds) % 60] : [hours, minutes % 60, Number(seconds) % 60];
    return parts.map((part, index) => String(part).padStart(index === 0 ? 1 : 2, "0")).join(":");
  });
}

/** At most about `count` round moments for an axis. */
export function ticksOf(span: Span, count: number): { value: Time; label: string }[] {
  const wanted = (span.to - span.from) / count;
  const unit = (hasMinutes(span) && [hour, minute, second].find((size) => size <= wanted)) || 1;
  const power = unit * 10 ** Math.floor(Math.log10(wanted / unit));
  const digits = unit === 1 || unit === hour || power === unit ? [1, 2, 5, 10] : [1, 2, 3, 6];
  const step = digits.map((digit) => digit * power).find((size) => size >= wanted) ?? wanted;
  const first = Math.ceil(span.from / step);
  const values = Array.from({ length: Math.floor(span.to / step) - first + 1 }, (_, index) => (first + index) * step);
  return values.map((value) => ({ value, label: clockText(value, span, step) }));
}

/** Parses a typed time: `3.2 s`, `800 ms`, `12:03.5`, `1:02:03`, or seconds without a unit. Null if it is invalid. */
export function parseTime(text: string): Time | null {
  const clock = /^(?:(?:(\d+):)?(\d+):)?([\d.]+)$/.exec(text.trim());
  return orNull(() => parseDuration(clock ? `${clock[1] ?? 0} h ${clock[2] ?? 0} min ${clock[3]} s` : text.trim()));
}
