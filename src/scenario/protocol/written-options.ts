import { writeValue } from "../notation.ts";
import { outlinesAt } from "../outline.ts";

/**
 * Options in base units, as a scenario would write them at `path`. Those without a field there, or without a value, are
 * left out.
 */
export function writtenOptions(options: object, path: readonly string[]): ReadonlyMap<string, unknown> {
  const given = Object.entries(options).filter(([, value]) => value !== null);
  return new Map(
    given.flatMap(([name, value]) =>
      outlinesAt([...path, name]).map(({ kind }): [string, unknown] => [
        name,
        writeValue(value, kind.type === "value" ? kind.notation : undefined),
      ]),
    ),
  );
}
