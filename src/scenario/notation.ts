import * as z from "zod";

/**
 * How the values of a field are written in a scenario, as metadata of its schema. Used by `validate --print`, reports,
 * and the reference.
 */
export interface Notation {
  /** The name of the type in the reference: `duration`, `path`. */
  readonly name: string;
  /** Formats a number as in a scenario; absent for plain numbers. */
  readonly write?: (value: number) => string;
  /** The word for Infinity: no limit, no end, switched off; absent where there is always a number. */
  readonly unlimited?: string;
}

export const notations = z.registry<Notation>();

/** Formats a value as in a scenario. */
export function writeValue<Value>(value: Value, notation: Notation | undefined): Value | string {
  if (typeof value !== "number" || notation === undefined) return value;
  if (value === Number.POSITIVE_INFINITY && notation.unlimited !== undefined) return notation.unlimited;
  return notation.write === undefined ? value : notation.write(value);
}

/** `Notation.unlimited` by the name of the field, so that a report can be written without building the whole schema. */
export const unlimitedWords: ReadonlyMap<string, string> = new Map([
  ["bin", "auto"],
  ["clientsInterval", "off"],
  ["down", "unlimited"],
  ["duration", "auto"],
  ["for", "never"],
  ["rate", "unlimited"],
  ["storeChangeInterval", "off"],
  ["tableStatistics", "off"],
  ["to", "end"],
  ["ttl", "never"],
  ["up", "unlimited"],
]);
