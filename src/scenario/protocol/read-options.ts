import { exactDuration, exactSize, parseDuration, parseFraction, parseSize } from "../../kernel/units.ts";
import type { OptionSpec, OptionValue } from "../../protocols/options.ts";
import { suggestion } from "../nearest-name.ts";

/**
 * The options of a user's protocol in base units, with its defaults; as written if it declares none. Throws with the
 * option's path. The scenario's schema cannot do this, since reading a scenario runs no code.
 */
export function readOptions(
  specs: Readonly<Record<string, OptionSpec>> | undefined,
  written: Readonly<Record<string, OptionValue>>,
): Record<string, OptionValue> {
  if (specs === undefined) return Object.freeze({ ...written });
  const unknown = Object.keys(written).find((name) => !Object.hasOwn(specs, name));
  if (unknown !== undefined)
    throw new Error(
      `protocol.options: unknown key ${JSON.stringify(unknown)}${suggestion(unknown, Object.keys(specs))}`,
    );
  const read = Object.entries(specs).map(([name, spec]) => {
    try {
      return [name, readOption(spec, written[name] ?? spec.default)];
    } catch (error) {
      throw new Error(`protocol.options.${name}: ${(error as Error).message}`);
    }
  });
  return Object.freeze(Object.fromEntries(read));
}

function readOption(spec: OptionSpec, value: OptionValue | undefined): OptionValue {
  if (value === undefined) throw new Error("it has no default, so the scenario must set it");
  const refuse = (what: string): never => {
    throw new Error(`expected ${what}, found ${JSON.stringify(value)}`);
  };
  const bounded = (number: number, { min, max }: { min?: number; max?: number }, write: (limit: number) => string) => {
    if (min !== undefined && number < min) refuse(`at least ${write(min)}`);
    if (max !== undefined && number > max) refuse(`at most ${write(max)}`);
    return number;
  };
  switch (spec.type) {
    case "duration":
      return bounded(value === 0 ? 0 : parseDuration(String(value)), spec, exactDuration);
    case "size":
      return bounded(value === 0 ? 0 : parseSize(String(value)), spec, exactSize);
    case "share":
      return bounded(value === 0 ? 0 : parseFraction(String(value)), { max: 1 }, () => "100 %");
    case "integer":
      return Number.isSafeInteger(value) ? bounded(Number(value), spec, String) : refuse("a whole number");
    case "number":
      return Number.isFinite(value) ? bounded(Number(value), spec, String) : refuse("a number");
    case "boolean":
      return typeof value === "boolean" ? value : refuse("true or false");
    case "choice":
      if (!Array.isArray(spec.of)) throw new Error('the protocol must list its choices, as in of: ["a", "b"]');
      return spec.of.includes(String(value)) ? String(value) : refuse(spec.of.join(" or "));
    default:
      throw new Error("the protocol must give it a type: duration, size, share, integer, number, boolean or choice");
  }
}
