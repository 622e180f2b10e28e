import { minute, second, type Time } from "../../kernel/time.ts";
import { parseDuration } from "../../kernel/units.ts";

/** A moment in a visible span, to about a thousandth of it: `1.034 s`, `12:03.5`. */
export function clockText(time: Time, span: number): string {
  return tickText(time, span / 1000);
}

/** A moment with as many decimals as it takes to tell it from one that is `step` away. */
export function tickText(time: Time, step: number): string {
  const decimals = Math.max(0, Math.min(9, Math.ceil(-Math.log10(step / second) - 1e-9)));
  if (time < 10 * minute) return `${(time / second).toFixed(decimals)} s`;
  const minutes = Math.floor(time / minute);
  const seconds = ((time - minutes * minute) / second).toFixed(decimals);
  return `${minutes}:${seconds.padStart(decimals > 0 ? decimals + 3 : 2, "0")}`;
}

/** Parses a typed time: `3.2 s`, `800 ms`, or seconds without a unit. Null if it is invalid. */
export function parseTime(text: string): Time | null {
  const trimmed = text.trim();
  try {
    return parseDuration(/^[\d.]+$/.test(trimmed) ? `${trimmed} s` : trimmed);
  } catch {
    return null;
  }
}
