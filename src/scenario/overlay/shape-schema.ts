import type * as z from "zod";
import { assertDefined } from "../../kernel/assert.ts";
import { maxNodes } from "../cluster/node-fields.ts";
import { enumOf, isMapping, mapping, once, oneOf, seedNumber, share, whole } from "../fields.ts";
import { nearestName } from "../nearest-name.ts";
import { show } from "../written.ts";
import type { DeclaredShape, ShapeDefinition, ShapeFields, ShapeTable } from "./shape.ts";

/** A shape of the table as a scenario writes it: its kind alone, or with settings. */
export type WrittenShape<Table extends ShapeTable, Seeded = { seed?: number | "run" }> = {
  [Kind in keyof Table]:
    | Kind
    | (z.input<z.ZodObject<{ kind: z.ZodType<Kind, Kind> } & ReturnType<NonNullable<Table[Kind]["fields"]>>>> &
        (true extends Table[Kind]["isRandom"] ? Seeded : unknown));
}[keyof Table];

const shapeFields: ShapeFields = {
  count: (least = 1) => whole(least, maxNodes),
  share,
  shape<Written>(table: ShapeTable) {
    const { forms, formOf } = shapeForms<Written>(table, { isNested: true });
    return oneOf(forms, (value) => formOf(value) ?? unknownShape(value, table));
  },
};

const seed = once(() =>
  oneOf({ number: seedNumber(), run: enumOf("run") }, (value) =>
    typeof value === "number" ? "number" : value === "run" ? "run" : { expected: "a whole number or run" },
  )
    .exactOptional()
    .describe("A number pins one random graph (default 1); with `run` (version 2), each seed draws its own."),
);

const anyOf = (words: readonly string[]) => enumOf(assertDefined(words[0]), ...words.slice(1));

const nestedSeed = new Map([["seed", 'unknown key "seed" here; the whole overlay has one, `cluster.overlay.seed`']]);

/** The forms in which a field takes the shapes of a table, for `oneOf`. A word stands for a shape with its defaults. */
export function shapeForms<Written>(table: ShapeTable, { isNested }: { readonly isNested: boolean }) {
  const kinds = Object.keys(table);
  const plain = kinds.filter((kind) => !table[kind]?.fields && !table[kind]?.isRandom);
  const formOfKind = (kind: string) => (plain.includes(kind) ? "plain" : kind);
  const forms: Record<string, z.ZodType> = {
    word: anyOf(kinds).transform((kind) => assertDefined(forms[formOfKind(kind)]).parse({ kind })),
    plain: mapping({
      kind: anyOf(plain).describe("The shape: one of these, or any other with its settings (topologies.md#shapes)."),
    }),
  };
  for (const [name, { description, fields, isRandom }] of Object.entries(table)) {
    if (plain.includes(name)) continue;
    const own = { kind: enumOf(name).describe(description), ...fields?.(shapeFields) };
    forms[name] = isNested ? mapping(own, nestedSeed) : mapping({ ...own, ...(isRandom && { seed: seed() }) });
  }
  return {
    forms: forms as Record<"word", z.ZodType<DeclaredShape, Written>>,
    /** Undefined for a value that is no shape. */
    formOf(value: unknown) {
      const kind = kinds.find((one) => one === writtenKind(value));
      // All forms have the same type, so the compiler needs to know only one name.
      return (kind && (kind === value ? "word" : formOfKind(kind))) as "word" | undefined;
    },
  };
}

export function writtenKind(value: unknown): unknown {
  return isMapping(value) && "kind" in value ? value.kind : value;
}

/** What to say of a value that names none of the choices. `others` lists what else the field takes. */
export function unknownShape(
  value: unknown,
  choices: Readonly<Record<string, Pick<ShapeDefinition, "synonyms" | "example">>>,
  others = "",
): { readonly expected: string; readonly found: string } {
  const [name, kinds] = [writtenKind(value), Object.keys(choices)];
  const example = (kind = "random") => `{ kind: ${kind}, ${choices[kind]?.example} }`;
  const expected = `${kinds.join(", ")}, ${others ? "" : "or "}a shape with settings such as ${example()}${others}`;
  if (typeof name === "string") {
    const meant =
      kinds.find((kind) => choices[kind]?.synonyms?.includes(name.toLowerCase())) ?? nearestName(name, kinds);
    return { expected, found: show(name) + (meant === undefined ? "" : `; did you mean ${show(meant)}?`) };
  }
  if (!isMapping(value) || "kind" in value) return { expected, found: show(name) };
  // As in { gateways: 2 }, { random: 3 } or { shape: random }.
  const named = kinds.find((kind) => choices[kind]?.example && Object.entries(value).flat().includes(kind));
  const owner = kinds.find(
    (kind) => Object.keys(value).every((key) => choices[kind]?.example?.includes(`${key}:`)) && choices[kind]?.example,
  );
  return { expected: example(owner ?? named), found: 'a mapping without "kind"' };
}
