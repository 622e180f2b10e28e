import { stringify } from "yaml";
import { assertDefined, notNull } from "../../kernel/assert.ts";
import { Random } from "../../kernel/random.ts";
import { formatCount } from "../../kernel/units.ts";
import { defaults } from "../defaults.ts";
import { resolvePath } from "../file-path.ts";
import type { MetricName } from "../metrics/catalog.ts";
import { whyNoMetric } from "../metrics/named.ts";
import { isPath, isWhole, outlinesAt } from "../outline.ts";
import { overridePath } from "../override-path.ts";
import type { Problems } from "../problems.ts";
import { type FieldPath, plainValue, show, type Written, type WrittenMapping } from "../written.ts";
import type { DeclaredRange, DeclaredSweep } from "./schema.ts";
import {
  commonUnit,
  type LevelRange,
  type LevelUnit,
  type LevelValue,
  levelRangeOf,
  listedValues,
} from "./sweep-levels.ts";
import { checkVariedField } from "./varied-field.ts";

/** One direction of a sweep: a field of the scenario, or several that advance together. */
export interface Axis {
  /** Its name in tables and charts: the path of its field; for several fields, the given label or all paths. */
  readonly name: string;
  /** The paths of the fields, as `--set` takes them; at least one. */
  readonly paths: readonly string[];
  /** At least one; of a random sample those that were drawn, in ascending order where they are numbers. */
  readonly levels: readonly Level[];
  /** How the levels lie: on a line of numbers, or as names without one. */
  readonly scale: "linear" | "log" | "names";
  /** Set where the user has labelled the levels. */
  readonly hasLabels?: true;
  /** The unit of the levels. */
  readonly unit: LevelUnit;
}

/** One step on an axis. */
export interface Level {
  /** For tables and charts: `65`, `2 %`, `v2.1, delta`. */
  readonly label: string;
  /** For each path of the axis what a scenario would say there, as YAML on one line. */
  readonly values: readonly string[];
  /** In the unit of the axis: nanoseconds, bytes, a fraction of one; null on an axis of names. */
  readonly number: number | null;
}

/** A point of the grid: for each axis the index of its level. */
export type PointLevels = readonly number[];

/** A sweep as a scenario asks for it. */
export interface Sweep {
  readonly axes: readonly SweptAxis[];
  /** The points of the grid, the last axis advancing first; or those that were drawn. */
  readonly points: readonly PointLevels[];
  /** What is to be drawn; null when the scenario leaves it open. */
  readonly metrics: readonly MetricName[] | null;
}

/** With what is to be written in the scenario for each level, path by path. */
export interface SweptAxis extends Axis {
  readonly written: readonly (readonly Written[])[];
}

/** More points than this are most likely a mistake. */
const maxPoints = 1_000_000;

/** `tree` gives the places. Null without a sweep, or when something is wrong with it. */
export function resolveSweep(
  declared: DeclaredSweep | undefined,
  tree: WrittenMapping,
  problems: Problems,
): Sweep | null {
  if (declared === undefined) return null;
  const { together = [], sample, metrics = null, ...single } = declared;
  const add: Add = (path, problem) => {
    problems.add(["sweep", ...path], problem);
    return null;
  };
  const context: SweepContext = { tree, problems, add, sample: sampleOf(sample) };
  const columns = [
    ...Object.keys(single).map((path) => ({ path, at: [path] })),
    ...together.flatMap((fields, index) => columnsOf(fields).map((path) => ({ path, at: ["together", index, path] }))),
  ];
  if (!columns.map((column) => checkVariedField(column, columns, add)).every(Boolean)) return null;
  const axes = [
    ...Object.entries(single).map(([path, levels]) => singleAxis(path, levels as readonly unknown[], context)),
    ...together.map((fields, index) => togetherAxis(fields, index, context)),
  ];
  for (const [index, name] of (metrics ?? []).entries()) {
    const problem = whyNoMetric(name);
    if (problem !== null) return add(["metrics", index], problem);
  }
  if (!axes.every((axis) => axis !== null)) return null;
  if (axes.length === 0) return add([], "expected at least one field to vary, such as `cluster.nodes: [10, 20, 40]`");
  const points = pointsOf(axes, context);
  const unsampled = axes.map(({ draws: _, ...axis }) => axis);
  return points === null ? null : { axes: unsampled, points, metrics: metrics as readonly MetricName[] | null };
}

/** Adds a problem at a path within the sweep. */
type Add = (path: FieldPath, problem: string) => null;

interface SweepContext {
  readonly tree: WrittenMapping;
  readonly problems: Problems;
  readonly add: Add;
  /** How many points are drawn, and how; null for the whole grid. */
  readonly sample: { readonly count: number; readonly random: Random } | null;
}

/** An axis, and of a random sample which of its levels each point has. */
interface DrawnAxis extends SweptAxis {
  readonly draws: readonly number[] | null;
}

function sampleOf(sample: DeclaredSweep["sample"]): SweepContext["sample"] {
  if (sample === undefined) return null;
  const { points, seed } = typeof sample === "number" ? { points: sample, seed: defaults.sampleSeed } : sample;
  return { count: points, random: new Random(`sweep/${seed}`) };
}

function columnsOf({ label: _, labels: __, ...fields }: NonNullable<DeclaredSweep["together"]>[number]): string[] {
  return Object.keys(fields);
}

function singleAxis(
  path: string,
  declared: readonly unknown[] | DeclaredRange,
  context: SweepContext,
): DrawnAxis | null {
  const { tree, problems, add, sample } = context;
  const at: FieldPath = ["sweep", path];
  const axisWith = (values: readonly LevelValue[], scale?: "log") =>
    axisOf({ name: path, paths: [path], rows: values.map((value) => [value]), labels: null, scale }, [path], context);
  if (Array.isArray(declared)) return axisWith(listedValues(tree, at));
  // One that says linear may still multiply from level to level.
  const scale = (declared as DeclaredRange).scale === "log" ? "log" : undefined;
  const whole = outlinesAt(overridePath(path)).some(isWhole);
  const range = levelRangeOf(tree, declared as DeclaredRange, { at, isWhole: whole, problems });
  if (range === null) return null;
  const values = range.values ?? (sample === null ? null : drawn(range, path, sample));
  if (values === null) {
    return add([path], 'expected how many levels, "values" or "step": only random samples can do without');
  }
  // Several values may round to the same integer.
  const axis = axisWith(withoutRepeats(values), scale);
  if (axis === null || range.values !== null) return axis;
  const places = new Map(axis.levels.map(({ values: [text] }, index) => [text, index]));
  return { ...axis, draws: values.map(({ written }) => assertDefined(places.get(yamlOf(plainValue(written))))) };
}

/** A value for each point of the sample. */
function drawn(range: LevelRange, path: string, { count, random }: NonNullable<SweepContext["sample"]>): LevelValue[] {
  const stream = random.fork(path);
  return Array.from({ length: count }, () => range.at(stream.uniform()));
}

/** In ascending order. */
function withoutRepeats(values: readonly LevelValue[]): LevelValue[] {
  const byNumber = new Map(values.map((value) => [notNull(value.quantity).number, value]));
  return [...byNumber].sort(([a], [b]) => a - b).map(([, value]) => value);
}

function togetherAxis(
  fields: NonNullable<DeclaredSweep["together"]>[number],
  index: number,
  context: SweepContext,
): DrawnAxis | null {
  const { tree, add } = context;
  const { label, labels = null } = fields;
  const paths = columnsOf(fields);
  const at: FieldPath = ["together", index];
  if (paths.length === 0) return add(at, "expected at least one field with its values");
  const columns = paths.map((path) => listedValues(tree, ["sweep", ...at, path]));
  const [first = []] = columns;
  for (const [column, { length }] of [...columns, ...(labels === null ? [] : [labels])].entries()) {
    const key = paths[column] ?? "labels";
    if (length !== first.length)
      return add([...at, key], `expected ${first.length} values, as ${paths[0]} has, found ${length}`);
  }
  const rows = first.map((_, step) => columns.map((column) => assertDefined(column[step])));
  return axisOf({ name: label ?? paths.join(", "), paths, rows, labels }, at, context);
}

interface AxisParts {
  readonly name: string;
  readonly paths: readonly string[];
  /** The values of each level, path by path. */
  readonly rows: readonly (readonly LevelValue[])[];
  readonly labels: readonly string[] | null;
  /** The scale that a range specifies. If absent, it is inferred from the levels. */
  readonly scale?: "log" | undefined;
}

function axisOf(
  { name, paths, rows, labels, scale }: AxisParts,
  at: FieldPath,
  { add }: SweepContext,
): DrawnAxis | null {
  const texts = rows.map((row) => row.map((value, column) => levelText(value, assertDefined(paths[column]))));
  const seen = new Set<string>();
  for (const values of texts) {
    const key = values.join("\n");
    if (seen.has(key)) return add(at, `the level ${show(values.join(", "))} is listed twice`);
    seen.add(key);
  }
  const firsts = rows.map(([first]) => first?.quantity ?? null);
  const unit = labels === null ? commonUnit(firsts) : null;
  const numbers = unit === null ? null : firsts.map((quantity) => notNull(quantity).number);
  const levels = rows.map((row, index) => ({
    label: labels?.[index] ?? row.map(labelOf).join(", "),
    values: assertDefined(texts[index]),
    number: numbers?.[index] ?? null,
  }));
  return {
    name,
    paths,
    levels,
    scale: numbers === null ? "names" : (scale ?? (isGeometric(numbers) ? "log" : "linear")),
    unit: unit ?? "count",
    ...(labels !== null && { hasLabels: true as const }),
    written: rows.map((row) => row.map(({ written }) => written)),
    draws: null,
  };
}

/** Formats a level for `--set`, with file paths that work from the current directory. */
export function levelText({ written }: Pick<LevelValue, "written">, path: string): string {
  const value = plainValue(written);
  const names = typeof value === "string" && outlinesAt(overridePath(path)).some(isPath);
  return yamlOf(names ? resolvePath(written.place.line === 0 ? "" : written.place.file, value as string) : value);
}

function labelOf({ written }: LevelValue): string {
  return written.kind === "scalar" && written.value !== null ? String(written.value) : yamlOf(plainValue(written));
}

function yamlOf(value: unknown): string {
  return stringify(value, { collectionStyle: "flow", lineWidth: 0 })
    .split("\n")
    .map((line) => line.trim())
    .join(" ")
    .trim();
}

/** Whether positive numbers in ascending order lie more evenly as multiples of each other than as steps. */
function isGeometric(numbers: readonly number[]): boolean {
  const [first = 0, ...rest] = numbers;
  const last = rest.at(-1) ?? 0;
  if (numbers.length < 3 || first <= 0 || last < first * minSpan) return false;
  const neighbours = rest.map((number, index) => ({ number, before: numbers[index] ?? first }));
  const steps = neighbours.map(({ number, before }) => number - before);
  const multiples = neighbours.map(({ number, before }) => number / before - 1);
  if (steps.some((step) => step <= 0)) return false;
  return unevenness(multiples) < unevenness(steps);
}

/** A span that a line of even steps shows as well needs no logarithms. */
const minSpan = 8;

function unevenness(values: readonly number[]): number {
  return Math.max(...values) / Math.min(...values);
}

function pointsOf(axes: readonly DrawnAxis[], { add, sample }: SweepContext): PointLevels[] | null {
  const size = axes.reduce((product, { levels }) => product * levels.length, 1);
  if (sample === null) {
    if (size > maxPoints) {
      return add([], `the grid has ${formatCount(size)} points, at most ${formatCount(maxPoints)} are allowed`);
    }
    return Array.from({ length: size }, (_, index) => pointAt(index, axes));
  }
  const { count, random } = sample;
  if (axes.every(({ draws }) => draws === null)) {
    if (count > size)
      return add(["sample"], `expected at most the ${formatCount(size)} points of the grid, found ${count}`);
    if (size <= maxPoints) {
      const all = Array.from({ length: size }, (_, index) => index);
      return random
        .fork("points")
        .sample(all, count)
        .map((index) => pointAt(index, axes));
    }
  }
  const streams = axes.map((axis) => ({ ...axis, stream: random.fork(`levels ${axis.name}`) }));
  return Array.from({ length: count }, (_, point) =>
    streams.map(({ draws, levels, stream }) => draws?.[point] ?? stream.below(levels.length)),
  );
}

/** The last axis advances first. */
function pointAt(index: number, axes: readonly Axis[]): PointLevels {
  const levels: number[] = [];
  let rest = index;
  for (const { levels: of } of axes.toReversed()) {
    levels.unshift(rest % of.length);
    rest = Math.floor(rest / of.length);
  }
  return levels;
}
