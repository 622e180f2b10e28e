// Every node has the time zone UTC and the locale en-US, so that a baseline holds on any machine. `TZ` and `LANG`
// cannot do that for one thread: they apply to the whole process, which may be a user's test.

import { type Callback, virtualize } from "../patch.ts";

const locale = "en-US";

/** V8 caches its work only for a locale that is a plain string, so these are passed on as they are. */
const supported = new Set<unknown>([locale]);

/** Without a supported locale in the list, V8 would fall back on the machine's. */
function withLocale(given: unknown = locale): unknown {
  if (supported.has(given)) return given;
  if (typeof given === "string" && Intl.Collator.supportedLocalesOf(given).length > 0) supported.add(given);
  return [...Intl.getCanonicalLocales(given as string[]), locale];
}

const withZone = (options?: Intl.DateTimeFormatOptions) =>
  options?.timeZone === undefined ? { __proto__: options, timeZone: "UTC" } : options;

export function virtualizeLocale(): void {
  virtualizeLocalTime();
  const localize = (owner: object, name: string, isZoned = false) => {
    const real: Callback = virtualize(owner, name, function (_, locales, options?: object) {
      const values = [withLocale(locales), isZoned ? withZone(options) : options];
      if (owner !== Intl) return real.apply(this, values);
      return Reflect.construct(real, values, this instanceof real ? Object(this).constructor : real);
    });
  };
  for (const name of Object.getOwnPropertyNames(Intl))
    if ("supportedLocalesOf" in Reflect.get(Intl, name)) localize(Intl, name, name === "DateTimeFormat");
  for (const part of ["", "Date", "Time"]) localize(Date.prototype, `toLocale${part}String`, true);
  for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(globalThis.Temporal ?? {})))
    if (typeof value === "function") localize(value.prototype, "toLocaleString", name === "Instant");
  for (const { prototype } of [Number, BigInt]) localize(prototype, "toLocaleString");
  for (const part of ["Lower", "Upper"]) localize(String.prototype, `toLocale${part}Case`);
  const compare: Callback = virtualize(String.prototype, "localeCompare", function (_, other, locales, options) {
    return compare.call(this, other, withLocale(locales), options);
  });
}

function virtualizeLocalTime(): void {
  const define = (name: string, method: (date: Date, values: unknown[]) => unknown) =>
    virtualize(Date.prototype, name, function (this: Date, _, ...values) {
      return method(this, values);
    });
  for (const name of Object.getOwnPropertyNames(Date.prototype).filter((one) => /^[gs]etUTC/.test(one))) {
    const universal = Reflect.get(Date.prototype, name);
    define(name.replace("UTC", ""), (date, values) => universal.apply(date, values));
  }
  define("getYear", (date) => date.getUTCFullYear() - 1900);
  // Zero, or NaN for an invalid date.
  define("getTimezoneOffset", (date) => date.getTime() - date.getTime());
  const [day, time] = ["$1 $3 $2 $4", "$5+0000 (Coordinated Universal Time)"];
  for (const [name, form] of Object.entries({ toString: `${day} ${time}`, toDateString: day, toTimeString: time }))
    define(name, (date) => date.toUTCString().replace(/(\w+), (\d+) (\w+) (\S+) (.+)/, form));
  const parse: Callback = virtualize(Date, "parse", (_, text) => parse(zonedText(String(text))));
}

/** A date without a time is in UTC already if it has the ISO form. */
const hasZone =
  /^(?:[+-]\d\d)?\d{4}(?:-\d\d){0,2}$|\d.*(?<![a-z])(?:Z|UTC?|GMT|[ECMP][SD]T)\b|:[\d.]+\s*(?:[ap]m\s*)?[+-]\d/i;

function zonedText(text: string): string {
  if (hasZone.test(text.replace(/\(.*\)/, ""))) return text;
  return /\dT\d/i.test(text) ? `${text}Z` : `${text} Z`;
}
