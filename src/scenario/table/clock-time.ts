import { hour, minute, second, type Time } from "../../kernel/time.ts";

const pattern =
  /^(?:(\d{4})-(0[1-9]|1[0-2])-([0-3]\d)[T ])?(\d{1,2}):([0-5]\d):([0-6]\d(?:[.,]\d+)?) ?(?:Z|UTC|([+-])(\d\d):?(\d\d)?)?$/;

/**
 * Nanoseconds since 1970 of `2024-03-01T10:00:00Z`, UTC unless it has an offset; or the length of `0:01:30`. Undefined
 * for other text.
 */
export function clockTime(text: string): Time | undefined {
  const found = pattern.exec(text);
  if (found === null) return undefined;
  const part = (index: number) => Number(found[index]?.replace(",", ".") ?? 0);
  const days = found[1] === undefined ? 0 : daysSince1970(part(1), part(2), part(3));
  const offset = (found[7] === "-" ? -1 : 1) * (part(8) * hour + part(9) * minute);
  return (days * 24 + part(4)) * hour + part(5) * minute - offset + part(6) * second;
}

/** Years are counted from March, so that leap days come last. */
function daysSince1970(year: number, month: number, day: number): number {
  const years = month <= 2 ? year - 1 : year;
  const leapDays = Math.floor(years / 4) - Math.floor(years / 100) + Math.floor(years / 400);
  return 365 * years + leapDays + Math.floor((153 * ((month + 9) % 12) + 2) / 5) + day - 719_469;
}
