import { presentPath } from "../compat/old-scenario-fields.ts";
import { homeOf } from "../field-home.ts";
import { isMapping } from "../fields.ts";
import { suggestion } from "../nearest-name.ts";
import { type Outline, outlinesAt } from "../outline.ts";
import { overridePath } from "../override-path.ts";
import { type FieldPath, show } from "../written.ts";

/** A field that differs from run to run. */
export interface VariedField {
  /** The path of a field of the scenario. */
  readonly path: string;
  /** Its place in the section that varies it. */
  readonly at: FieldPath;
}

/** Fields that do not affect a run once its point and seed are fixed. */
export const studyFields: readonly string[] = [
  "name",
  "description",
  "assumed",
  "seed",
  "seeds",
  "expect",
  "baseline",
  "sweep",
  "explore",
  "tune",
];

/** Fields that cannot vary from point to point. */
const fixed = new Set([...studyFields, "extends"]);

/** Whether there is such a field, which can be varied, and no other axis varies it. */
export function checkVariedField(
  column: VariedField,
  all: readonly VariedField[],
  add: (path: FieldPath, problem: string) => void,
): boolean {
  const problem = whyNotVaried(column, all);
  if (problem !== null) add(column.at, problem);
  return problem === null;
}

function whyNotVaried(column: VariedField, all: readonly VariedField[]): string | null {
  const { path } = column;
  const steps = presentPath(overridePath(path));
  const found = steps.findIndex((_, index) => outlinesAt(steps.slice(0, index + 1)).length === 0);
  const unknown = steps[found];
  if (unknown !== undefined) {
    const known = [...new Set(outlinesAt(steps.slice(0, found)).flatMap(fieldNames))];
    const where = found === 0 ? "a scenario" : steps.slice(0, found).join(".");
    const hint = found === 0 ? fullPath(path, known) : suggestion(unknown, known);
    return `${where} has no field ${show(unknown)}${hint}`;
  }
  const isFixed = fixedField(steps[0]);
  if (isFixed !== null) return isFixed;
  // Axes are applied in order, and a setting merges into the shape that an earlier axis chose.
  const isShapeOf = (other: VariedField) => other.path.startsWith("cluster.overlay") && other.path !== path;
  const rivals = all.filter((other, index) => index > all.indexOf(column) || !isShapeOf(other));
  const other = rivals.find((other) => other !== column && `${path}.`.startsWith(`${other.path}.`));
  if (other === undefined || (other.path === path && all.indexOf(other) > all.indexOf(column))) return null;
  return `${show(other.path)} varies it already${isShapeOf(other) ? "; list that first to vary both" : ""}`;
}

function fieldNames({ kind }: Outline): string[] {
  if (kind.type === "forms") return [...kind.forms.values()].flatMap(fieldNames);
  return kind.type === "mapping" ? [...kind.fields.keys()] : [];
}

/** What is wrong with a field of a sweep whose value is no list of levels; null where only the value is. */
export function misplacedLevels([section, key, ...rest]: FieldPath, value: unknown): string | null {
  if ((section !== "sweep" && section !== "tune") || typeof key !== "string" || rest.length > 0) return null;
  const [inner] = isMapping(value) ? Object.keys(value) : [];
  const path = `${key}.${inner}`;
  if (inner !== undefined && outlinesAt(overridePath(path)).length > 0)
    return `expected the path of a field and its values, such as "${path}", found a mapping`;
  return fixedField(key);
}

/** What to say of a field that cannot be varied; null for others. */
function fixedField(name: string | undefined): string | null {
  if (name === undefined || !fixed.has(name)) return null;
  const hint = name.startsWith("seed") ? '; every point is run with each of the "seeds" at the top level' : "";
  return `${show(name)} cannot vary from point to point${hint}`;
}

/** Completes the path of a field that is named without its section. */
function fullPath(path: string, known: readonly string[]): string {
  const [name = "", ...rest] = overridePath(path);
  const home = homeOf(name, []);
  return home === undefined ? suggestion(name, known) : `; did you mean "${[...home, ...rest].join(".")}"?`;
}
