import { parseByteRate, parseDuration, parseFraction, parseRate, parseSize, QuantityError } from "../kernel/units.ts";

const parsers = { ns: parseDuration, B: parseSize, "B/s": parseByteRate, "bit/s": parseRate, share: parseFraction };

/** A value in base units, for each quantity that it can be. Only the figure knows what its axis measures. */
export function readAxisValue(written: string | number): Map<string, number> {
  if (typeof written === "number") {
    const withUnits = written === 0 ? Object.keys(parsers) : [];
    return new Map(["count", "ratio", ...withUnits].map((quantity) => [quantity, written]));
  }
  const readings = new Map<string, number>();
  for (const [quantity, parse] of Object.entries(parsers)) {
    try {
      readings.set(quantity, parse(written));
    } catch (error) {
      if (!(error instanceof QuantityError)) throw error;
    }
  }
  return readings;
}

/** `ms` is a unit with a name; `200 ms` is a step without one. */
export function readAxisUnit(written: string): Map<string, { name: string; size: number }> {
  const name = /^[\d.]/.test(written) ? "" : written;
  const sizes = [...readAxisValue(name === "" ? written : `1 ${name}`)].filter(([, size]) => size > 0);
  return new Map(sizes.map(([quantity, size]) => [quantity, { name, size }]));
}
