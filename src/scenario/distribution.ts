import type * as z from "zod";
import type { Context } from "./context.ts";
import { enumOf, isMapping, mapping, oneOf, real } from "./fields.ts";
import type { FieldPath } from "./written.ts";

/** What quantities are drawn from, in their base unit; `sigma` is the deviation of the logarithm. */
export type Distribution =
  | { readonly kind: "uniform"; readonly min: number; readonly max: number }
  | { readonly kind: "exponential"; readonly mean: number }
  | { readonly kind: "lognormal"; readonly mean: number; readonly sigma: number };

/**
 * How a file writes a quantity or its distribution. Named, so that the declarations of the library stay short enough
 * for TypeScript.
 */
type Written<Quantity> =
  | Quantity
  | { kind: "uniform"; min: Quantity; max: Quantity }
  | { kind: "exponential"; mean: Quantity }
  | { kind: "lognormal"; mean: Quantity; sigma: number };

/**
 * A quantity, or a distribution that it is drawn from. `quantity` makes a field of the quantity; `what` is an example
 * of it, such as `64 B`.
 */
export function drawn<Quantity>(
  quantity: () => z.ZodType<number, Quantity>,
  what: string,
): z.ZodType<number | Distribution, Written<Quantity>> {
  const kinds = {
    uniform: mapping({
      kind: enumOf("uniform").describe("Uniform between two bounds."),
      min: quantity().describe("Bounds of a uniform distribution."),
      max: quantity().describe("Bounds of a uniform distribution."),
    }),
    exponential: mapping({
      kind: enumOf("exponential").describe("As between independent events (Poisson)."),
      mean: quantity().describe("Mean of an exponential or lognormal distribution."),
    }),
    lognormal: mapping({
      kind: enumOf("lognormal").describe("Log-normal: most sizes are below the mean, a few far above."),
      mean: quantity().describe("Mean of an exponential or lognormal distribution."),
      sigma: real(0, 3).describe("Standard deviation of a lognormal's logarithm."),
    }),
  };
  const expected = `${what} or a distribution such as { kind: exponential, mean: ${what} }`;
  return oneOf({ fixed: quantity(), ...kinds }, (value) => {
    const range = typeof value === "string" ? rangeIn(value) : null;
    if (range !== null) return { expected: `a range written as ${range}` };
    if (!isMapping(value)) return "fixed";
    const { kind } = value as { readonly kind?: unknown };
    if (kind === "uniform" || kind === "exponential" || kind === "lognormal") return kind;
    const found = kind === undefined ? 'no "kind"' : `the kind ${JSON.stringify(kind)}`;
    return { expected: `${expected}; kinds: uniform, exponential, lognormal`, found };
  });
}

/** Suggests a distribution for a range written as `1-4 KiB`. */
function rangeIn(text: string): string | null {
  const [, min, minUnit, max, unit] =
    /^\s*(\d+(?:\.\d+)?)(?:\s*([a-zµμ]+))?\s*(?:-|–|\.\.\.?|to)\s*(\d+(?:\.\d+)?)\s*([a-zµμ]+)\s*$/iu.exec(text) ?? [];
  return unit === undefined ? null : `{ kind: uniform, min: ${min} ${minUnit || unit}, max: ${max} ${unit} }`;
}

/** Checks that involve several fields of a distribution. */
export function checkDrawn(quantity: number | Distribution, path: FieldPath, { problems, written }: Context): void {
  if (typeof quantity === "number" || quantity.kind !== "uniform" || quantity.min <= quantity.max) return;
  const max = [...path, "max"];
  problems.add(max, `expected at least "min", ${written([...path, "min"])}, found ${written(max)}`);
}
