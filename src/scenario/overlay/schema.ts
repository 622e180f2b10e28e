import * as z from "zod";
import { nodeName } from "../cluster/node-fields.ts";
import { enumOf, hasKey, listOf, mapping, oneOf } from "../fields.ts";
import { overlayFileSchema } from "./file/schema.ts";
import { shapeForms, unknownShape, type WrittenShape, writtenKind } from "./shape-schema.ts";
import { shapeTable } from "./shapes.ts";

const generated = shapeForms<WrittenShape<typeof shapeTable>>(shapeTable, { isNested: false });

const forms = {
  free: enumOf("self-organizing"),
  ...generated.forms,
  edges: mapping({
    edges: listOf(
      listOf(nodeName(), "a pair of nodes such as [1, 2]", 2),
      "a list of pairs such as [[1, 2], [2, 3]]",
    ).describe("The connections, as in `[[1, 2], [2, 3]]`."),
  }),
  file: overlayFileSchema,
};

function formOf(value: unknown): keyof typeof forms | undefined {
  if (value === "self-organizing") return "free";
  return (["file", "edges"] as const).find((key) => hasKey(value, key)) ?? generated.formOf(value);
}

/** `cluster.overlay`. */
export const overlaySchema = oneOf(forms, (value) => formOf(value) ?? mistake(value));

export type DeclaredOverlay = z.output<typeof overlaySchema>;

/** The keys that an overlay of this form may have; undefined if the mapping does not tell its form. */
export function keysOfForm(value: object): string[] | undefined {
  const name = formOf(value);
  const form: unknown = name && forms[name];
  return form instanceof z.ZodObject ? Object.keys(form.shape) : undefined;
}

function mistake(value: unknown): { readonly expected: string; readonly found?: string } {
  const name = writtenKind(value);
  if (typeof name === "string" && /^[\w./-]{1,80}\.\w+$/.test(name)) return { expected: `{ file: ${name} }` };
  if (Array.isArray(value) && Array.isArray(value[0])) return { expected: "{ edges: [[1, 2], [2, 3]] }" };
  const choices = { "self-organizing": { synonyms: ["none", "auto", "off"] }, ...shapeTable };
  return unknownShape(value, choices, ", { edges: [[1, 2], [2, 3]] } or { file: edges.csv }");
}
