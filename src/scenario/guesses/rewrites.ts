// The ways in which a guessed field may have been meant, the most likely first. Each yields a whole scenario.

import { expectedMetric, usualLimit } from "../expect/schema.ts";
import { isMapping, synonymsAmong } from "../fields.ts";
import { nearestName } from "../nearest-name.ts";
import { type Outline, outlinesAt } from "../outline.ts";
import { plainName } from "../spelling.ts";
import type { FieldPath } from "../written.ts";
import { moved, plainAt, replacedAt } from "./edit.ts";
import { homeOf } from "./home.ts";
import { asInterval, asLatencyTable, asSiteNames, ofBareNumber } from "./translations.ts";

/** For a key that its mapping does not have. */
export function* rewritesOfKey(whole: unknown, path: FieldPath): Generator<unknown> {
  const [parent, key] = [path.slice(0, -1), String(path.at(-1))];
  const known = fieldsAt(parent);
  yield* asLatencyTable(whole, path);
  yield* asSiteNames(whole, path);
  yield* asInterval(whole, path);
  const renamed = [...synonymsAmong(key, known), nearestName(key, known) ?? key];
  for (const name of renamed.filter((name) => name !== key)) yield* moved(whole, path, [...parent, name]);
  if (key.includes(".")) yield* moved(whole, path, [...parent, ...key.split(".")]);
  const home = homeOf(key, parent);
  if (home !== undefined) yield* moved(whole, path, home);
  yield* unnested(whole, path);
}

/** For a value that its field does not take. */
export function* rewritesOfValue(whole: unknown, path: FieldPath): Generator<unknown> {
  const value = plainAt(whole, path);
  const forms = formsAt(path);
  yield* asLatencyTable(whole, path);
  if (typeof value === "number") yield* ofBareNumber(whole, path, value);
  for (const item of withKindAsKey(value, fieldsAt(path))) yield replacedAt(whole, path, item);
  if (Array.isArray(value) && value.length === 1) yield replacedAt(whole, path, value[0]);
  // A level too few.
  const key = mainKeys.find((name) => fieldsAt(path).includes(name));
  if (!isMapping(value) && key !== undefined) yield replacedAt(whole, path, { [key]: value });
  if (path[0] === "expect" && typeof value === "string") yield replacedAt(whole, path, limitOf(value, path));
  if (path[0] === "sweep" && path.length === 2) yield* unnested(whole, path);
  if (!Array.isArray(value) && forms.some(({ type }) => type === "list")) yield replacedAt(whole, path, [value]);
  if (!Array.isArray(value)) return;
  for (const name of ["names", "groups"].filter((each) => fieldsAt(path).includes(each)))
    yield replacedAt(whole, path, { [name]: value });
  if (value.length > 1 && forms.every(({ type }) => type === "value"))
    for (const swept of moved(whole, path, ["sweep", path.join(".")])) yield replacedAt(swept, path, value[0]);
}

/** What a bare value in place of a mapping stands for. */
const mainKeys = ["nodes", "latency"];

/** A level too many, or a name with dots that was written as nested mappings. */
function unnested(whole: unknown, path: FieldPath): unknown[] {
  const value = plainAt(whole, path);
  if (!isMapping(value)) return [];
  const dotted = Object.fromEntries(Object.entries(value).map(([key, inner]) => [`${path.at(-1)}.${key}`, inner]));
  // A word such as `dissemination` or `probe` is part of what the keys below it mean, unless those are fields already.
  const areFields = Object.keys(value).every((key) => fieldsAt(path.slice(0, -1)).includes(key));
  const forms = path[0] === "sweep" ? [dotted, value] : path[0] === "expect" ? [dotted] : areFields ? [value] : [];
  return forms.flatMap((form) => moved(replacedAt(whole, path, form), path, path.slice(0, -1)));
}

/** `< 5 s` or `>= 99 %`. Without a sign, the metric at `path` decides. */
function limitOf(text: string, path: FieldPath): unknown {
  const bound = text.replace(/^[<>]=? */, "");
  const metric = expectedMetric(String(path[1]));
  const isMinimum = text.startsWith(">") || (text === bound && metric !== undefined && usualLimit(metric) === "min");
  return { [isMinimum ? "min" : "max"]: /^[\d.]+$/.test(bound) ? Number(bound) : bound };
}

/** `{ type: crash, node: 3 }` is `{ crash: 3 }`, and `{ type: slow, node: 3, factor: x2 }` is `{ slow: { … } }`. */
function withKindAsKey(item: unknown, known: readonly string[]): unknown[] {
  const entries = isMapping(item) ? Object.entries(item) : [];
  const [tag, word] = entries.find(([key]) => /^(?:type|kind|action|fault)$/.test(key)) ?? [];
  const kind = known.find((name) => typeof word === "string" && plainName(name) === plainName(word));
  if (kind === undefined) return [];
  const isOuter = (key: string) => known.includes(key) || synonymsAmong(key, known).length > 0;
  const outer = Object.fromEntries(entries.filter(([key]) => key !== tag && isOuter(key)));
  const inner = entries.filter(([key]) => key !== tag && !isOuter(key));
  // `count: 3` and `nodes: 3` do not mean node 3.
  const targets = inner.filter(([key, value]) => /^(?:node|id|target)$/.test(key) || typeof value !== "number");
  const values = [...(inner.length === 1 ? targets.map(([, value]) => value) : []), Object.fromEntries(inner)];
  return values.map((value) => ({ [kind]: value, ...outer }));
}

function formsAt(path: FieldPath): Outline["kind"][] {
  const formsOf = ({ kind }: Outline): Outline["kind"][] =>
    kind.type === "forms" ? [...kind.forms.values()].flatMap(formsOf) : [kind];
  return outlinesAt(path.map(String)).flatMap(formsOf);
}

function fieldsAt(path: FieldPath): string[] {
  return formsAt(path).flatMap((form) => (form.type === "mapping" ? [...form.fields.keys()] : []));
}
