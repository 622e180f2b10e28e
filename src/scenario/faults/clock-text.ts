// Dates and times as logs write them. Scenarios are resolved by pure code, which has no calendar of its own.

/** The seconds of `1:02:03.5`; undefined for any other text. */
export function secondsOnClock(text: string): number | undefined {
  const [found, hours, minutes, seconds] = /^(\d{1,4}):([0-5]\d):([0-5]\d(?:\.\d+)?)$/.exec(text) ?? [];
  return found === undefined ? undefined : 3600 * Number(hours) + 60 * Number(minutes) + Number(seconds);
}

const months = ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"];

/** What spreadsheets make of a date. `3/4/2026` is not among them, since it may be in March or in April. */
const dateForms = [
  /^(?<year>\d{4})[/.](?<month>\d\d?)[/.](?<day>\d\d?),?(?= )/,
  /^(?<day>\d\d?)\.(?<month>\d\d?)\.(?<year>\d{4}),?(?= )/,
  /^(?<day>\d\d?)[ -](?<month>[a-z]{3})[a-z]*[ -](?<year>\d{4}),?(?= )/i,
  /^(?<month>[a-z]{3})[a-z]* (?<day>\d\d?),? (?<year>\d{4}),?(?= )/i,
];

/** Rewrites an unambiguous date at the start of a timestamp as ISO 8601. */
export function withIsoDate(text: string): string {
  const form = dateForms.find((one) => one.test(text));
  if (form === undefined) return text;
  const { year, month = "", day = "" } = form.exec(text)?.groups ?? {};
  const number = Number(month) || months.indexOf(month.toLowerCase()) + 1;
  return text.replace(form, `${year}-${String(number).padStart(2, "0")}-${day.padStart(2, "0")}`);
}

const timestamp =
  /^(\d{4})-(\d\d)-(\d\d)[T ]([01]?\d|2[0-3]):([0-5]\d)(?::([0-5]\d(?:\.\d+)?))? ?(?:Z|UTC|([+-])(\d\d)(?::?(\d\d))?)?$/i;

/** The microseconds since 1970 of a timestamp, in UTC unless it has an offset; undefined for any other text. */
export function microsecondsOfDate(text: string): number | undefined {
  const match = timestamp.exec(withIsoDate(text));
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
