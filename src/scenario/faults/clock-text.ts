// Dates and times as logs write them. Scenarios are resolved by pure code, which has no calendar of its own.

/** The seconds of `1:02:03.5`; undefined for any other text. */
export function secondsOnClock(text: string): number | undefined {
  const [found, hours, minutes, seconds] = /^(\d{1,4}):([0-5]\d):([0-5]\d(?:\.\d+)?)$/.exec(text) ?? [];
  return found === undefined ? undefined : 3600 * Number(hours) + 60 * Number(minutes) + Number(seconds);
}

const timestamp =
  /^(\d{4})-(\d\d)-(\d\d)[T ]([01]?\d|2[0-3]):([0-5]\d)(?::([0-5]\d(?:\.\d+)?))? ?(?:Z|UTC|([+-])(\d\d)(?::?(\d\d))?)?$/i;

/** The microseconds since 1970 of an ISO 8601 timestamp, in UTC unless it has an offset; undefined for any other text. */
export function microsecondsOfDate(text: string): number | undefined {
  const match = timestamp.exec(text);
  if (match === null) return undefined;
  const part = (group: number) => Number(match[group] ?? 0);
  const [year, month, day] = [part(1), part(2), part(3)];
  const days = daysBefore(year, month) + day - 1;
  if (month < 1 || month > 12 || day < 1 || days >= daysBefore(year, month + 1)) return undefined;
  const offset = (match[7] === "-" ? -1 : 1) * (60 * part(8) + part(9));
  return (1440 * days + 60 * part(4) + part(5) - offset) * 60e6 + Math.round(part(6) * 1e6);
}

/** Days from 1970 to the first of a month. Counting years from March puts the leap day last. */
function daysBefore(year: number, month: number): number {
  const [years, months] = month > 2 ? [year, month - 3] : [year - 1, month + 9];
  const leapDays = Math.floor(years / 4) - Math.floor(years / 100) + Math.floor(years / 400);
  return 365 * years + leapDays + Math.floor((153 * months + 2) / 5) - 719_468;
}
