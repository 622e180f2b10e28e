import { assertDefined } from "../../kernel/assert.ts";
import { logBetween } from "../../kernel/distributions.ts";
import { orNull } from "../../kernel/or-null.ts";
import { parseDuration, parseFactor, parseFraction, parseRate, parseSize } from "../../kernel/units.ts";
import type { Problems } from "../problems.ts";
import { type FieldPath, plainValue, show, type Written, type WrittenMapping, writtenAt } from "../written.ts";
import type { DeclaredRange } from "./schema.ts";

/** What a number on an axis counts, as with metrics, or bits per second. */
export type LevelUnit = "ns" | "B" | "bit/s" | "share" | "count";

/** A level before it is one of an axis; `quantity` is null for what is no number. */
export interface LevelValue {
  readonly written: Written;
  readonly quantity: LevelQuantity | null;
}

export interface LevelQuantity {
  readonly number: number;
  readonly unit: LevelUnit;
}

/** The values of a list as it is written. */
export function listedValues(tree: WrittenMapping, at: FieldPath): LevelValue[] {
  const list = writtenAt(tree, at);
  return list?.kind === "list" ? list.items.map((written) => ({ written, quantity: quantityOf(written) })) : [];
}

/** The ends of a range, and what lies between them. */
export interface LevelRange {
  /** The levels that it stands for; null when it leaves open how many. */
  readonly values: readonly LevelValue[] | null;
  /** The value at a share of the way, in the scale of the range. */
  readonly at: (share: number) => LevelValue;
}

export interface RangeOptions {
  /** Where the range is written. */
  readonly at: FieldPath;
  /** Whether its field takes whole numbers alone. */
  readonly isWhole: boolean;
  readonly problems: Problems;
}

/** What a range stands for; null when something is wrong with it. */
export function levelRangeOf(tree: WrittenMapping, declared: DeclaredRange, options: RangeOptions): LevelRange | null {
  const ends = endsOf(tree, declared, options);
  if (ends === null) return null;
  const { from, to, valueAt } = ends;
  const isLog = declared.scale === "log";
  const at = (share: number) => valueAt(isLog ? logBetween(from, to, share) : from + (to - from) * share);
  const { values: count, step } = declared;
  const { problems } = options;
  if (count !== undefined && step !== undefined) {
    problems.addBoth(options.at, "values", "step");
    return null;
  }
  if (count !== undefined) return { values: Array.from({ length: count }, (_, index) => at(index / (count - 1))), at };
  if (step === undefined) return { values: null, at };
  const numbers = steps(tree, ends, { ...options, isLog });
  return numbers === null ? null : { values: numbers.map(valueAt), at };
}

interface Ends {
  readonly from: number;
  readonly to: number;
  readonly unit: LevelUnit;
  /** A number of that unit as the scenario would write it. */
  readonly valueAt: (number: number) => LevelValue;
}

function endsOf(tree: WrittenMapping, { scale }: DeclaredRange, { at, isWhole, problems }: RangeOptions): Ends | null {
  const add = (key: "from" | "to", problem: string): null => {
    problems.add([...at, key], problem);
    return null;
  };
  const endAt = (key: "from" | "to") => {
    const node = assertDefined(writtenAt(tree, [...at, key]));
    const quantity = quantityOf(node);
    if (quantity === null) return add(key, `expected a number, or a quantity such as "10 ms", found ${shown(node)}`);
    return { node, quantity };
  };
  const [first, last] = [endAt("from"), endAt("to")];
  if (first === null || last === null) return null;
  const from = first.quantity.number;
  const to = last.quantity.number;
  const unit = commonUnit([first.quantity, last.quantity]);
  const [start, end] = [shown(first.node), shown(last.node)];
  if (unit === null) return add("to", `expected the same kind of quantity as ${start}, found ${end}`);
  if (to <= from) return add("to", `expected more than ${start}, found ${end}`);
  if (scale === "log" && from <= 0) return add("from", `expected more than 0 where the scale is log, found ${start}`);
  const { place } = first.node;
  // A bare 0 has no unit that the others could be written in.
  const like = [last.node, first.node].map(scalarOf).find((value) => typeof value === "string") ?? null;
  const valueAt = (number: number): LevelValue => {
    const value = writtenNumber(number, like, isWhole);
    const node: Written = { kind: "scalar", place, value };
    return { written: node, quantity: quantityOf(node) };
  };
  return { from, to, unit, valueAt };
}

/** More levels than this on one axis are not a grid that anybody meant. */
const maxLevels = 1000;

function steps(
  tree: WrittenMapping,
  { from, to, unit }: Ends,
  { at, problems, isLog }: RangeOptions & { readonly isLog: boolean },
): number[] | null {
  const node = assertDefined(writtenAt(tree, [...at, "step"]));
  const factor = factorOf(node);
  const add = (problem: string): null => {
    problems.add([...at, "step"], problem);
    return null;
  };
  const quantity = quantityOf(node);
  const added = quantity?.number ?? 0;
  if (factor === null && (quantity?.unit !== unit || added <= 0)) {
    return add(`expected more than 0 of the same kind as the ends, or a factor such as x2, found ${shown(node)}`);
  }
  if (factor !== null && from <= 0) return add(`expected a step that is added, as "from" is 0, found ${shown(node)}`);
  if (factor !== null && factor <= 1) return add(`expected a factor above 1, found ${shown(node)}`);
  if (factor === null && isLog) return add(`expected a factor such as x2 where the scale is log, found ${shown(node)}`);
  // Sums and products gather errors; the last level is the end when it is as good as there.
  const limit = to * (1 + 1e-9);
  const numbers: number[] = [];
  for (let next = from; next <= limit; next = factor === null ? from + added * numbers.length : next * factor) {
    numbers.push(Math.min(next, to));
    if (numbers.length > maxLevels) return add(`expected at most ${maxLevels} levels, found more`);
  }
  return numbers;
}

/** The one unit of all; a bare 0 is of any. Null for a mixture, and for what is no number. */
export function commonUnit(quantities: readonly (LevelQuantity | null)[]): LevelUnit | null {
  let common: LevelUnit | null = null;
  for (const quantity of quantities) {
    if (quantity === null) return null;
    const { number, unit } = quantity;
    if (number === 0 && unit === "count") continue;
    if (common !== null && unit !== common) return null;
    common = unit;
  }
  return common ?? "count";
}

/** What a value that stands in YAML as `text` counts; null for what is no number. */
export function quantityIn(text: string): LevelQuantity | null {
  const value = /^-?[\d.]+(?:e[+-]?\d+)?$/i.test(text) ? Number(text) : text;
  return quantityOf({ kind: "scalar", place: { file: "", line: 0, column: 0 }, value });
}

/** `10`, `"10 ms"`, `"64 KiB"`, `"1 Gbit/s"`, `"2 %"`, `"x4"`. */
function quantityOf(node: Written): LevelQuantity | null {
  const value = scalarOf(node);
  if (typeof value === "number") return Number.isFinite(value) ? { number: value, unit: "count" } : null;
  if (typeof value !== "string") return null;
  for (const [unit, parse] of parsers) {
    const number = orNull(() => parse(value));
    if (number !== null) return { number, unit };
  }
  return null;
}

const parsers: readonly (readonly [LevelUnit, (text: string) => number])[] = [
  ["ns", parseDuration],
  ["B", parseSize],
  ["bit/s", parseRate],
  ["share", parseFraction],
  ["count", parseFactor],
];

function factorOf(node: Written): number | null {
  const value = scalarOf(node);
  return typeof value === "string" ? orNull(() => parseFactor(value)) : null;
}

/**
 * In the unit of `like`, such as `50 ms` or `x4`, to as many digits as anybody reads; a whole number where that is all
 * the field takes.
 */
function writtenNumber(number: number, like: string | null, isWhole: boolean): string | number {
  if (like === null) return isWhole ? Math.round(number) : rounded(number);
  if (/^\s*[x×]/u.test(like)) return `x${rounded(number)}`;
  const unit = like.trim().replace(/^[+-]?[\d.]+(?:[eE][+-]?\d+)?\s*/, "");
  const one = quantityIn(`1 ${unit}`);
  return `${rounded(number / (one?.number ?? 1))} ${unit}`;
}

function rounded(number: number): number {
  return Math.abs(number) >= 1000 ? Math.round(number) : Number(number.toPrecision(4));
}

function scalarOf(node: Written): string | number | boolean | null {
  return node.kind === "scalar" ? node.value : null;
}

function shown(node: Written): string {
  return show(plainValue(node));
}
