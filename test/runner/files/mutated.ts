import fc from "../../property.ts";

export type Json = null | boolean | number | string | Json[] | { [key: string]: Json };

/** Values that break programs which trust a file. */
const hostileValue: fc.Arbitrary<Json> = fc.oneof(
  fc.constantFrom<Json>(
    null,
    true,
    0,
    -1,
    1.5,
    1e308,
    -1e308,
    2 ** 53,
    "",
    "x",
    "unlimited",
    "NaN",
    [],
    {},
    [null],
    [[]],
  ),
  fc.constantFrom<Json>("../../../tmp/x", "/etc/passwd", "\u001b[2J", "\u202egnp", "x".repeat(20_000), "__proto__"),
  fc.integer({ min: 1, max: 2000 }).map((depth) => {
    let value: Json = [];
    for (let level = 0; level < depth; level++) value = level % 2 === 0 ? [value] : { a: value };
    return value;
  }),
  fc.jsonValue({ maxDepth: 3 }) as fc.Arbitrary<Json>,
);

export interface Mutation {
  /** Chooses a place by descending into the document: one number a level. */
  readonly path: readonly number[];
  readonly kind: "replace" | "remove" | "repeat";
  readonly value: Json;
}

/** A change of one place of a JSON document. */
export const mutation: fc.Arbitrary<Mutation> = fc.record({
  path: fc.array(fc.nat(1000), { minLength: 1, maxLength: 7 }),
  kind: fc.constantFrom("replace", "replace", "replace", "remove", "repeat"),
  value: hostileValue,
});

/** The document with one part replaced, removed or repeated. */
export function mutated(document: Json, { path, kind, value }: Mutation): Json {
  if (typeof document !== "object" || document === null) return value;
  const copy = (Array.isArray(document) ? [...document] : { ...document }) as Record<string, Json>;
  const keys = Object.keys(copy);
  const [first = 0, ...rest] = path;
  const key = keys[first % Math.max(1, keys.length)];
  if (key === undefined) return value;
  const member = copy[key] ?? null;
  if (rest.length > 0 && typeof member === "object" && member !== null) {
    copy[key] = mutated(member, { path: rest, kind, value });
  } else if (kind === "remove") {
    if (Array.isArray(copy)) copy.splice(Number(key), 1);
    else delete copy[key];
  } else if (kind === "repeat" && Array.isArray(copy)) copy.push(member);
  else copy[key] = value;
  return copy;
}
