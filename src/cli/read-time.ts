import { parseDuration, QuantityError } from "../kernel/units.ts";
import { UserError } from "../kernel/user-error.ts";

/** A moment of a run in nanoseconds, from a text such as `20s`. Throws `UserError`. */
export function readTime(text: string, option: string): number {
  try {
    return parseDuration(text);
  } catch (error) {
    if (error instanceof QuantityError) throw new UserError(`${option}: ${error.message}`);
    throw error;
  }
}
