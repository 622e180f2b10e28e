import { Document, isScalar, visit } from "yaml";
import { isMapping } from "../fields.ts";
import { nearestName } from "../nearest-name.ts";
import { resolve } from "../resolve.ts";
import { ScenarioError } from "../scenario-error.ts";
import { type Declared, parseFields } from "../schema.ts";
import { type FieldPath, placeOf, plainValue, type Written, type WrittenMapping, writtenAt } from "../written.ts";
import { plainAt, replacedAt } from "./edit.ts";
import { rewritesOfKey, rewritesOfValue } from "./rewrites.ts";

const maxAttempts = 200;
const maxRewrites = 12;
/** Each attempt checks the whole scenario, so a larger one gets no suggestion. */
const maxCharacters = 50_000;
const maxLines = 30;

/**
 * The sections of a scenario with guessed fields, as they were probably meant. With them in place of the written ones,
 * the scenario is valid. Empty if no such sections are found, or if the messages about typos say it all.
 */
export function meantLines(tree: WrittenMapping, read: (path: string) => string): string[] {
  const written = plainValue(tree);
  if (JSON.stringify(written).length > maxCharacters) return [];
  const meant = repaired(written, (declared, value) => {
    try {
      resolve(declared, placed(value, tree, []) as WrittenMapping, read);
      return hasValidLevels(value);
    } catch (error) {
      if (error instanceof ScenarioError) return false;
      throw error;
    }
  });
  if (meant === undefined || differsByTypos(written, meant)) return [];
  const changed = Object.entries(Object(meant)).filter(([key, value]) => !isSame(value, plainAt(written, [key])));
  let sections = withoutInherited(Object.fromEntries(changed), tree, tree.place.file);
  // The short form `nodes` stays in the file, outside the section that is replaced.
  const cluster = writtenAt(tree, ["cluster"]);
  const isShort = cluster?.kind === "mapping" && cluster.entries.get("nodes")?.keyPlace.column === tree.place.column;
  if (isShort && plainAt(sections, ["cluster"])) sections = replacedAt(sections, ["cluster", "nodes"], undefined);
  const lines = yamlLines(sections);
  return changed.length === 0 || lines.length > maxLines ? [] : lines;
}

/** Rewrites one mistake after the other, and backtracks where that leads to no valid scenario. */
function repaired(written: unknown, isValid: (declared: Declared, value: unknown) => boolean): unknown {
  const tried = new Set<string>();
  const search = (value: unknown, depth: number): unknown => {
    const text = JSON.stringify(value);
    if (depth > maxRewrites || tried.size === maxAttempts || tried.has(text)) return undefined;
    tried.add(text);
    const { data, error } = parseFields(value);
    if (error === undefined) return isValid(data, value) ? value : undefined;
    const [unknown] = error.issues.flatMap((issue) =>
      issue.code === "unrecognized_keys" ? [[...issue.path, issue.keys[0]] as FieldPath] : [],
    );
    const wrong = error.issues
      .filter(({ code }) => code !== "unrecognized_keys")
      .map(({ path }) => path as FieldPath)
      .find((path) => plainAt(value, path) !== undefined);
    for (const next of [
      ...(wrong ? rewritesOfValue(value, wrong) : []),
      ...(unknown ? rewritesOfKey(value, unknown) : []),
    ]) {
      const found = search(next, depth + 1);
      if (found !== undefined) return found;
    }
    return undefined;
  };
  return search(written, 0);
}

/** Resolving a sweep does not check its levels. */
function hasValidLevels(whole: unknown): boolean {
  const { together, metrics, ...axes } = Object(plainAt(whole, ["sweep"]));
  const fits = (field: string, level: unknown) => parseFields(replacedAt(whole, field.split("."), level)).success;
  return Object.entries(axes).every(
    ([field, levels]) => !Array.isArray(levels) || levels.every((level) => fits(field, level)),
  );
}

/** Gives values the places that their paths have in `tree`, since the names of files are relative to those. */
function placed(value: unknown, tree: Written, path: FieldPath): Written {
  const place = placeOf(tree, path);
  if (Array.isArray(value))
    return { kind: "list", place, items: value.map((item, index) => placed(item, tree, [...path, index])) };
  if (!isMapping(value)) return { kind: "scalar", place, value: value as string | number | boolean | null };
  const entries = Object.entries(value).map(
    ([key, inner]) => [key, { keyPlace: place, value: placed(inner, tree, [...path, key]) }] as const,
  );
  return { kind: "mapping", place, entries: new Map(entries) };
}

function differsByTypos(written: unknown, meant: unknown): boolean {
  if (typeof written !== "object" || typeof meant !== "object") return written === meant;
  return Object.entries(written ?? {}).every(([key, value]) => {
    const name = nearestName(key, Object.keys(meant ?? {}));
    return name !== undefined && differsByTypos(value, plainAt(meant, [name]));
  });
}

/** Leaves out what another layer already says. */
function withoutInherited(value: unknown, written: Written | undefined, file: string): unknown {
  if (!isMapping(value) || written === undefined) return value;
  const own = Object.entries(value).flatMap(([key, inner]) => {
    const before = writtenAt(written, [key]);
    const isInherited =
      before !== undefined && before.place.line > 0 && before.place.file !== file && isSame(plainValue(before), inner);
    return isInherited ? [] : [[key, withoutInherited(inner, before, file)]];
  });
  return Object.fromEntries(own);
}

function isSame(a: unknown, b: unknown): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}

/** Whatever is short takes one line. */
function yamlLines(sections: unknown): string[] {
  const document = new Document(sections, { aliasDuplicateObjects: false });
  visit(document, {
    Collection(_, node) {
      const text = JSON.stringify(node);
      node.flow =
        node !== document.contents && !text.includes("\\n") && (text.length < 80 || node.items.every(isScalar));
    },
  });
  return document.toString({ lineWidth: 0 }).trimEnd().split("\n");
}
