import { assertDefined, notNull } from "../../kernel/assert.ts";
import { exactDuration } from "../../kernel/units.ts";
import { expectedMetric } from "../expect/schema.ts";
import { distributions, isOf, type MetricName } from "../metrics/catalog.ts";
import type { Metric } from "../metrics/metric.ts";
import { unknownMetric, whyNoQuantity } from "../metrics/named.ts";
import type { Problems } from "../problems.ts";
import type { SourcePosition } from "../scenario-error.ts";
import type { DeclaredRange } from "../sweep/schema.ts";
import {
  type LevelRange,
  type LevelValue,
  levelRangeOf,
  listedValues,
  quantityIn,
  type RangeOptions,
} from "../sweep/sweep-levels.ts";
import { checkVariedField } from "../sweep/varied-field.ts";
import { type FieldPath, placeOf, type WrittenMapping } from "../written.ts";
import type { DeclaredTuning } from "./schema.ts";

/** What a scenario's `tune` says. */
export interface Tuning {
  /** The metrics to optimize; at most two. */
  readonly objectives: readonly Objective[];
  /** Null: by default. */
  readonly runs: number | null;
  readonly confirm: number | null;
  /** Empty: those that the protocol declares. */
  readonly fields: readonly TunedField[];
}

export interface Objective {
  readonly metric: Metric<MetricName>;
  readonly direction: "minimize" | "maximize";
}

export interface TunedField {
  /** The field's path, in `--set` notation. */
  readonly path: string;
  readonly place: SourcePosition;
  /** Null for `auto`. Only a module's code knows which of its options are whole numbers. */
  readonly levels: ((isWhole: boolean) => readonly LevelValue[]) | null;
}

/** `tree` gives the places. */
export function resolveTuning(declared: DeclaredTuning | undefined, tree: WrittenMapping, problems: Problems): Tuning {
  const { minimize = [], maximize = [], runs = null, confirm = null, ...varied } = declared ?? {};
  const add = (path: FieldPath, problem: string) => problems.add(["tune", ...path], problem);
  const objectives = objectivesOf([minimize].flat(), [maximize].flat(), (key, problem) => add([key], problem));
  const columns = Object.keys(varied).map((path) => ({ path, at: [path] }));
  const fields = columns
    .filter((column) => checkVariedField(column, columns, add))
    .map(({ path }): TunedField => {
      const values = assertDefined((varied as Record<string, "auto" | unknown[] | DeclaredRange>)[path]);
      const at = ["tune", path];
      const levels =
        values === "auto" ? null : (isWhole: boolean) => tunedLevels(tree, values, { at, isWhole, problems });
      // Called only to report mistakes.
      levels?.(false);
      return { path, place: placeOf(tree, at), levels };
    });
  return { objectives, runs, confirm, fields };
}

/** The objectives with these names; `add` gets what is wrong with them. */
export function objectivesOf(
  minimize: readonly string[],
  maximize: readonly string[],
  add: (direction: Objective["direction"], problem: string) => void,
): Objective[] {
  const objectives: Objective[] = [];
  for (const [index, name] of [...minimize, ...maximize].entries()) {
    const direction = index < minimize.length ? "minimize" : "maximize";
    const metric = expectedMetric(name) as Metric<MetricName> | undefined;
    const problem =
      metric === undefined
        ? unknownMetric(name, distributions)
        : (whyNoQuantity(name) ?? problemOf({ metric, direction }, objectives));
    if (problem !== null) add(direction, problem);
    else objectives.push({ metric: assertDefined(metric), direction });
  }
  return objectives;
}

function problemOf({ metric: { name, worse }, direction }: Objective, earlier: readonly Objective[]): string | null {
  if (earlier.some(({ metric }) => metric.name === name)) return `${name} is named twice`;
  if (earlier.length === 2) return `expected one or two metrics, found ${name} as a third; give it a limit in "expect"`;
  // What a protocol's own counter means is unknown.
  if (isOf(name, "protocol") || worse !== (direction === "minimize" ? "lower" : "higher")) return null;
  const [better, other] = direction === "minimize" ? ["more", "maximize"] : ["less", "minimize"];
  return `${better} of ${name} is better, so use "${other}"; "gossipsim explore" searches for the worst case`;
}

/** The number of levels of a range without `values` or `step`. */
const usualLevels = 13;

/** The values that a search may give a field; none if something is wrong with them. */
function tunedLevels(
  tree: WrittenMapping,
  declared: readonly unknown[] | DeclaredRange,
  options: RangeOptions,
): readonly LevelValue[] {
  if (Array.isArray(declared)) return listedValues(tree, options.at);
  const range = levelRangeOf(tree, declared as DeclaredRange, options);
  return range === null ? [] : (range.values ?? roundLevels(range));
}

/** The ends as they are, and between them numbers that people would write into a configuration. */
function roundLevels({ at }: LevelRange): LevelValue[] {
  const levels = Array.from({ length: usualLevels }, (_, index) => at(index / (usualLevels - 1)));
  const distinct = (some: readonly LevelValue[]) => new Set(some.map(({ quantity }) => quantity?.number)).size;
  const isEnd = (index: number) => index === 0 || index === usualLevels - 1;
  for (const digits of [2, 3]) {
    const rounded = levels.map((level, index) => roundedTo(level, isEnd(index) ? 15 : digits));
    if (distinct(rounded) === distinct(levels)) return rounded;
  }
  return levels;
}

function roundedTo({ written, quantity }: LevelValue, digits: number): LevelValue {
  const round = (number: number) => Number(number.toPrecision(digits));
  const { number, unit } = notNull(quantity);
  const old = written.kind === "scalar" ? written.value : null;
  const value =
    typeof old !== "string"
      ? round(number)
      : unit === "ns"
        ? exactDuration(round(number))
        : old.replace(/[\d.]+/, (figures) => String(round(Number(figures))));
  return { written: { kind: "scalar", place: written.place, value }, quantity: quantityIn(String(value)) };
}
