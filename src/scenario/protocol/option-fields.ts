import * as z from "zod";
import { exactDuration } from "../../kernel/units.ts";
import { anyKeys, duration } from "../fields.ts";

export function durationWithin(min: number, max: number) {
  return duration().transform((value, context) => {
    const limit = value < min ? `least ${exactDuration(min)}` : value > max ? `most ${exactDuration(max)}` : null;
    if (limit !== null) context.addIssue(`expected at ${limit}`);
    return value;
  });
}

const scalar = z.union([z.string(), z.number(), z.boolean()], { error: "expected a text, a number, true or false" });

export const moduleOptions = (what = "a mapping such as { fanout: 3 }") => anyKeys(scalar, what);
