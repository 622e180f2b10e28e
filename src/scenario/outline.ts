import * as z from "zod";
import { assertDefined } from "../kernel/assert.ts";
import { type Forms, formsOf, itemsOf, once } from "./fields.ts";
import { type Notation, notations } from "./notation.ts";
import { scenarioSchema } from "./schema.ts";

/** The schema as data, for printing scenarios, for the reference, and for the JSON Schema. */
export interface Outline {
  /** Empty for what needs no words of its own. */
  readonly description: string;
  /** Whether it has to be written. */
  readonly required: boolean;
  /** What holds when it is not written, as it would be written; undefined when nothing does. */
  readonly default: unknown;
  readonly kind: OutlineKind;
}

export type OutlineKind =
  /** `more` is what may stand under any other key; null when there may be none. */
  | { readonly type: "mapping"; readonly fields: ReadonlyMap<string, Outline>; readonly more: Outline | null }
  | { readonly type: "list"; readonly item: Outline; readonly least: number }
  /** A mapping with any keys. */
  | { readonly type: "any keys"; readonly value: Outline }
  /** One of several forms; `pick` tells which was meant. */
  | { readonly type: "forms"; readonly forms: ReadonlyMap<string, Outline>; readonly pick: Forms["pick"] }
  | {
      readonly type: "value";
      /** Undefined for plain words and numbers. */
      readonly notation: Notation | undefined;
      /** The value's JSON Schema. */
      readonly schema: Readonly<Record<string, unknown>>;
    };

/** The outline of a whole scenario. Made when it is first asked for: most runs of the program never do. */
export const scenarioOutline = once(() => outlineOf(scenarioSchema));

/** What may stand at a path; several where a field has several forms, none where the scenario has no such field. */
export function outlinesAt(path: readonly string[]): Outline[] {
  return path.reduce((found, step) => found.flatMap((outline) => within(outline, step)), [scenarioOutline()]);
}

function within({ kind }: Outline, step: string): Outline[] {
  switch (kind.type) {
    case "mapping":
      return [kind.fields.get(step) ?? kind.more ?? []].flat();
    case "list":
      return /^\d+$/.test(step) ? [kind.item] : [];
    case "any keys":
      return [kind.value];
    case "forms":
      return [...kind.forms.values()].flatMap((form) => within(form, step));
    case "value":
      return [];
  }
}

/** The mappings that have a field of this name, by their paths; lists and what is in them left out. */
export function sectionsWith(field: string): string[] {
  const search = ({ kind }: Outline, path: string): string[] => {
    if (kind.type === "forms") return [...new Set([...kind.forms.values()].flatMap((form) => search(form, path)))];
    if (kind.type !== "mapping") return [];
    const below = [...kind.fields].flatMap(([name, inner]) => search(inner, path === "" ? name : `${path}.${name}`));
    return kind.fields.has(field) ? [path, ...below] : below;
  };
  return search(scenarioOutline(), "");
}

/** Whether it is the path of a file, or may be. */
export function isPath({ kind }: Outline): boolean {
  if (kind.type === "forms") return kind.forms.values().some(isPath);
  return kind.type === "value" && kind.notation?.name === "path";
}

/** Whether it is a whole number, or may be. */
export function isWhole({ kind }: Outline): boolean {
  if (kind.type === "forms") return kind.forms.values().some(isWhole);
  return kind.type === "value" && kind.schema.type === "integer";
}

/** Reads a schema that is made of the kinds of fields in `fields.ts`. */
function outlineOf(schema: z.ZodType): Outline {
  let description = "";
  let byDefault: unknown;
  let required = true;
  let field = schema;
  for (let inner: z.ZodType | undefined = schema; inner !== undefined; inner = innerOf(field)) {
    field = inner;
    description ||= z.globalRegistry.get(field)?.description ?? "";
    if (isOptional(field)) required = false;
    if (field instanceof z.ZodPrefault) {
      required = false;
      byDefault = field.def.defaultValue;
    }
  }
  return {
    description,
    required,
    default: byDefault,
    // Most commands look at a few fields, and leave the lazy parts of the schema unbuilt.
    get kind() {
      return kindOf(field);
    },
  };
}

/** What a field is made from by making it optional, or by converting what was written. */
function innerOf(field: z.ZodType): z.ZodType | undefined {
  if (isOptional(field) || field instanceof z.ZodPrefault) return field.unwrap() as z.ZodType;
  if (!(field instanceof z.ZodPipe)) return undefined;
  // `z.preprocess` has its conversion in front, which says nothing of what may be written.
  return (field.in instanceof z.ZodTransform ? field.out : field.in) as z.ZodType;
}

function isOptional(field: z.ZodType): field is z.ZodOptional | z.ZodExactOptional {
  return field instanceof z.ZodOptional || field instanceof z.ZodExactOptional;
}

/** Many fields are made from the same one, as the bounds of metrics are. */
const kinds = new WeakMap<z.ZodType, OutlineKind>();

function kindOf(field: z.ZodType): OutlineKind {
  return kinds.getOrInsertComputed(field, newKindOf);
}

function newKindOf(field: z.ZodType): OutlineKind {
  if (field instanceof z.ZodLazy) return outlineOf(field.unwrap() as z.ZodType).kind;
  const several = formsOf.get(field);
  if (several !== undefined) return { type: "forms", forms: outlines(several.forms), pick: several.pick };
  if (field instanceof z.ZodObject) {
    const { catchall } = field.def;
    const more = catchall === undefined || catchall instanceof z.ZodNever ? null : outlineOf(catchall as z.ZodType);
    return { type: "mapping", fields: outlines(field.shape), more };
  }
  if (field instanceof z.ZodRecord) return { type: "any keys", value: outlineOf(field.valueType as z.ZodType) };
  if (field instanceof z.ZodArray) {
    const least = field.def.checks?.find((check) => check instanceof z.core.$ZodCheckMinLength)?._zod.def.minimum ?? 0;
    return { type: "list", item: outlineOf(assertDefined(itemsOf.get(field))), least };
  }
  const schema = once(() => {
    const { $schema, description, ...rest } = z.toJSONSchema(field, { io: "input" });
    return rest;
  });
  return {
    type: "value",
    notation: notations.get(field),
    /** Made when it is asked for: few need it, and it takes long. */
    get schema() {
      return schema();
    },
  };
}

function outlines(fields: Readonly<Record<string, unknown>>): ReadonlyMap<string, Outline> {
  return new Map(Object.entries(fields).map(([name, field]) => [name, outlineOf(field as z.ZodType)]));
}
