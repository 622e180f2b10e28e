import * as z from "zod";
import { exactDuration } from "../../kernel/units.ts";
import { anyKeys, duration } from "../fields.ts";

export function durationWithin(min: number, max: number) {
  return duration().transform((value, context) => {
    const limit = value < min ? `least ${exactDuration(min)}` : value > max ? `most ${exactDuration(max)}` : null;
    if (limit !== null) context.addIssue({ code: "custom", message: `expected at ${limit}` });
    return value;
  });
}

const scalar = z.union([z.string(), z.number(), z.boolean()], { error: "expected a text, a number, true or false" });

export const moduleOptions = () => anyKeys(scalar, "a mapping such as { fanout: 3 }");
