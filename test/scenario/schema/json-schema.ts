import { sharePattern } from "../../../src/scenario/metrics/timed-shares.ts";
import { type Outline, outlinesAt, scenarioOutline } from "../../../src/scenario/outline.ts";
import { shortForms, shortKeys } from "../../../src/scenario/short-forms.ts";
import { explained } from "./explained.ts";

export type Json = { readonly [Key in string]?: unknown };

const requiredInVersion1 = ["name", "duration"];

/** What an editor needs to complete, explain and check a scenario file: the schema as JSON Schema. */
export function jsonSchema(): Json {
  const outline = withShortForms(scenarioOutline());
  const { definitions, schema } = liftRepeated(schemaOf(outline, "", true));
  return {
    $schema: "http://json-schema.org/draft-07/schema#",
    title: "gossipsim scenario",
    description: "A scenario of gossipsim, the simulator of the CockroachDB / GreatDB gossip protocol.",
    ...schema,
    allOf: oneFormOnly(),
    if: { not: { required: ["extends"] } },
    // biome-ignore lint/suspicious/noThenProperty: the keyword of JSON Schema
    then: {
      ...wholeScenario(outline),
      required: wholeScenario(outline).required.filter((key) => ![...requiredInVersion1, "cluster"].includes(key)),
      anyOf: [{ required: ["cluster"] }, { required: ["nodes"] }],
      if: { required: ["version"], properties: { version: { const: 2 } } },
      else: { required: requiredInVersion1 },
    },
    definitions,
  };
}

/** A short form takes what its long form takes. */
function withShortForms(outline: Outline, path = ""): Outline {
  if (outline.kind.type !== "mapping") return outline;
  const fields = new Map(outline.kind.fields);
  for (const { short, long } of shortForms) {
    const steps = short.split(".");
    const key = steps.pop()!;
    if (steps.join(".") !== path) continue;
    const values = outlinesAt(long[0].split(".")).filter(({ kind }) => kind.type === "value");
    const own = fields.get(key);
    const ownForms = own?.kind.type === "forms" ? own.kind.forms.values() : own ? [own] : [];
    const forms = [...ownForms, ...values].map((form, index) => [
      index,
      { description: "", required: false, kind: form.kind },
    ]);
    const field = own ?? { description: `Short for \`${long}\`.`, required: false };
    fields.set(key, { ...field, kind: { type: "forms", forms: new Map(forms) } });
  }
  if (path === "") fields.set("network", withShortForms(fields.get("network"), "network"));
  return { ...outline, kind: { ...outline.kind, fields } };
}

/** Refuses a short key beside its long form. */
function oneFormOnly(): Json[] {
  const having = (path: string) =>
    path
      .split(".")
      .reduceRight((inner, key) => ({ type: "object", required: [key], properties: { [key]: inner } }), {});
  return [...shortKeys].map((paths) => ({ not: { allOf: paths.map(having) } }));
}

/**
 * `isLayered`: whether layers merge here, so that one of them may leave out what is required, and take away with a key
 * that has nothing after it. Lists replace each other, and what stands in them is whole.
 */
function schemaOf(outline: Outline, path: string, isLayered: boolean): Json {
  const description = explained(outline, path);
  return {
    ...kindOf(outline, path, isLayered),
    ...(description === "" ? {} : { description }),
    ...(outline.default === undefined ? {} : { default: outline.default }),
  };
}

function kindOf({ kind }: Outline, path: string, isLayered: boolean): Json {
  switch (kind.type) {
    case "value":
      return orReleaseNumber(kind.schema);
    case "list":
      return {
        type: "array",
        items: schemaOf(kind.item, `${path}[]`, false),
        ...(kind.least > 0 && { minItems: kind.least }),
      };
    case "any keys":
      return { type: "object", additionalProperties: schemaOf(kind.value, `${path}.*`, isLayered) };
    case "forms":
      return { anyOf: formsOf([...kind.forms.values()], path, isLayered) };
    case "mapping": {
      const fields = [...kind.fields].map(([key, field]) => {
        const schema = schemaOf(field, path === "" ? key : `${path}.${key}`, isLayered);
        return [key, isLayered ? orNothing(schema) : schema] as const;
      });
      const required = isLayered ? [] : requiredOf(kind.fields);
      return {
        type: "object",
        properties: Object.fromEntries(fields),
        ...(path === "expect" && { patternProperties: anyShare([...kind.fields.keys()]) }),
        additionalProperties: kind.more === null ? false : schemaOf(kind.more, `${path}.*`, isLayered),
        ...(required.length === 0 ? {} : { required }),
      };
    }
  }
}

/** The time to any share of the nodes takes the limits of the time to half of them. */
function anyShare(names: readonly string[]): Json {
  const patternOf = (name: string) => `^${name.replaceAll(".", "\\.").replace("t50", `t(${sharePattern})`)}$`;
  return Object.fromEntries(
    names
      .filter((name) => name.startsWith("dissemination.t50"))
      .map((name) => [
        patternOf(name),
        {
          $ref: `#/properties/expect/properties/${name}`,
          description: "Limits on the time to this percentage of the nodes.",
        },
      ]),
  );
}

/** A layer that changes the form takes away the keys of the one before: `{ latency: null, rtt: matrix.csv }`. */
function formsOf(forms: readonly Outline[], path: string, isLayered: boolean): Json[] {
  const schemas = forms.map((form) => schemaOf(form, path, isLayered));
  if (!isLayered) return schemas;
  const keys = schemas.flatMap(({ properties }) => Object.keys(properties ?? {}));
  const takenAway = Object.fromEntries(keys.map((key) => [key, { type: "null" }]));
  return schemas.map((schema) =>
    schema.properties === undefined ? schema : { ...schema, properties: { ...takenAway, ...schema.properties } },
  );
}

function requiredOf(fields: ReadonlyMap<string, Outline>): string[] {
  return [...fields].filter(([, { required }]) => required).map(([key]) => key);
}

function orNothing(schema: Json): Json {
  const { type, anyOf, enum: words } = schema;
  if (Array.isArray(anyOf)) return { ...schema, anyOf: [...anyOf, { type: "null" }] };
  const orNull = type === undefined ? {} : { type: [type, "null"] };
  return { ...schema, ...orNull, ...(Array.isArray(words) ? { enum: [...words, null] } : {}) };
}

/** A release may be given by its number too: `25.4` for `cockroach-25.4`. */
function orReleaseNumber(schema: Json): Json {
  const names = Array.isArray(schema.enum) ? schema.enum.map(String) : [];
  const numbers = names.flatMap((name) => /^cockroach-(.+)$/.exec(name)?.[1] ?? []);
  if (numbers.length === 0) return schema;
  // An unquoted 2.0 is the number 2, which is refused.
  const unquoted = numbers.map(Number).filter((number) => numbers.includes(String(number)));
  return { anyOf: [schema, { enum: [...numbers, ...unquoted] }] };
}

const something: Json = { not: { type: "null" } };

/** What a scenario has to say that extends no other, and thus cannot take anything away. */
function wholeScenario({ kind }: Outline): Json {
  if (kind.type === "forms") {
    const forms = [...kind.forms.values()];
    return { anyOf: forms.map((form) => (form.kind.type === "mapping" ? wholeScenario(form) : isNoMapping)) };
  }
  if (kind.type !== "mapping") return something;
  const nested = [...kind.fields].filter(([, field]) => hasRequired(field));
  return {
    required: requiredOf(kind.fields),
    properties: Object.fromEntries(nested.map(([key, field]) => [key, { ...something, ...wholeScenario(field) }])),
    additionalProperties: something,
  };
}

const isNoMapping: Json = { not: { type: ["object", "null"] } };

function hasRequired({ kind }: Outline): boolean {
  if (kind.type === "forms") return [...kind.forms.values()].some(hasRequired);
  return kind.type === "mapping" && [...kind.fields.values()].some((field) => field.required || hasRequired(field));
}

/** Long kinds that come up again are said once. A definition is called after the first place where it holds. */
function liftRepeated(schema: Json): { readonly schema: Json; readonly definitions: Json } {
  const counts = new Map<string, number>();
  const count = ({ description, default: _, ...kind }: Json): Json => {
    const text = JSON.stringify(kind);
    counts.set(text, (counts.get(text) ?? 0) + 1);
    return mapParts(kind, count, "");
  };
  count(schema);
  const names = new Map<string, string>();
  const definitions: Record<string, Json> = {};
  const lift = (node: Json, path: string): Json => {
    const { description, default: byDefault, ...kind } = node;
    const text = JSON.stringify(kind);
    if (text.length < 150 || (counts.get(text) ?? 0) < 2) return mapParts(node, lift, path);
    const name = names.get(text) ?? path;
    if (!names.has(text)) {
      names.set(text, name);
      definitions[name] = mapParts(kind, lift, path);
    }
    const notes = Object.entries({ description, default: byDefault }).filter(([, value]) => value !== undefined);
    return { $ref: `#/definitions/${name}`, ...Object.fromEntries(notes) };
  };
  return { schema: lift(schema, ""), definitions };
}

/** The schema with each schema in it replaced. */
function mapParts(node: Json, change: (part: Json, path: string) => Json, path: string): Json {
  const { properties, items, anyOf, additionalProperties } = node;
  const below = (key: string) => (path === "" ? key : `${path}.${key}`);
  const changed = Object.entries(properties ?? {}).map(([key, part]) => [key, change(part as Json, below(key))]);
  return {
    ...node,
    ...(properties && { properties: Object.fromEntries(changed) }),
    ...(items && { items: change(items as Json, below("item")) }),
    ...(Array.isArray(anyOf) && { anyOf: anyOf.map((part, index) => change(part, below(String(index)))) }),
    ...(typeof additionalProperties === "object" && {
      additionalProperties: change(additionalProperties as Json, below("any")),
    }),
  };
}
