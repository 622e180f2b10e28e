import { notNull } from "../../kernel/assert.ts";
import { exactDuration } from "../../kernel/units.ts";
import type { DeclaredRange } from "../sweep/schema.ts";
import {
  type LevelRange,
  type LevelValue,
  levelRangeOf,
  listedValues,
  quantityIn,
  type RangeOptions,
} from "../sweep/sweep-levels.ts";
import type { WrittenMapping } from "../written.ts";

/** Of a range without `values` or `step`. */
const usualLevels = 13;

/** The values that a search may give a field; none if something is wrong with them. */
export function tunedLevels(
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
