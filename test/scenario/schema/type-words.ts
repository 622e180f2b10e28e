import { releaseNames } from "../../../src/gossip/releases/versions.ts";
import type { Outline, OutlineKind } from "../../../src/scenario/outline.ts";

/** The type of a field in a few words, for the scenario reference. */
export function typeOf(outline: Outline): string {
  return spelled(outline)
    .replaceAll(/integer 1–\d+ or text or list of integer 1–\d+ or text/g, "nodes")
    .replaceAll(/list of integer 1–\d+ or text/g, "node lists")
    .replaceAll("list of value of that field", "list")
    .replaceAll("text or list of text", "text or list")
    .replaceAll(/(?<!of )integer (?=\d+–)/g, "")
    .replaceAll("text or number or boolean", "scalar");
}

function spelled({ kind }: Outline): string {
  switch (kind.type) {
    case "mapping":
      return "mapping";
    case "list":
      return `list of ${spelled(kind.item)}`;
    case "any keys":
      return `mapping to ${spelled(kind.value)}`;
    case "forms":
      return [...new Set([...kind.forms.values()].map(spelled))].join(" or ");
    case "value":
      return valueType(kind);
  }
}

function valueType({ notation, schema }: OutlineKind & { type: "value" }): string {
  if (notation !== undefined) {
    return notation.unlimited === undefined ? notation.name : `${notation.name} or \`${notation.unlimited}\``;
  }
  const { type, title, enum: words, minimum, maximum } = schema;
  if (Array.isArray(words)) {
    if (words.includes("scale-free")) return "shape";
    return releaseNames.every((name) => words.includes(name))
      ? "release"
      : words.map((word) => `\`${word}\``).join(", ");
  }
  if (typeof title === "string") return title;
  const choices = (schema.anyOf ??
    (Array.isArray(type) ? type.map((one) => ({ type: one })) : [])) as (typeof schema)[];
  if (choices.length > 0) return choices.map((one) => valueType({ type: "value", notation, schema: one })).join(" or ");
  if (type === "boolean") return "boolean";
  if (type === "string") return "text";
  if (type !== "integer" && type !== "number") throw new Error(`no words for the type ${JSON.stringify(schema)}`);
  const what = type === "integer" ? "integer" : "number";
  if (minimum === undefined) return what;
  return `${what} ${minimum}${maximum === undefined || maximum === Number.MAX_SAFE_INTEGER ? "+" : `–${maximum}`}`;
}
