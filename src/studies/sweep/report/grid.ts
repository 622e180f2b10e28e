import { assertDefined } from "../../../kernel/assert.ts";
import { isConditionField } from "../../../report/compare/task.ts";
import type { Axis, PointLevels } from "../../../scenario/sweep/sweep.ts";
import type { SweepResult } from "./sweep.ts";

export function levelAt(axes: readonly Axis[], levels: PointLevels, axis: number): Axis["levels"][number] {
  return assertDefined(axes[axis]?.levels[levels[axis] ?? 0]);
}

type Grid = Pick<SweepResult, "axes" | "points">;

/**
 * Whether all combinations of levels are there, once each. A random sample has few points that share all levels but
 * one.
 */
export function isGrid({ axes, points }: Grid): boolean {
  const combinations = axes.reduce((product, { levels }) => product * levels.length, 1);
  return points.length === combinations && new Set(points.map((levels) => levels.join())).size === combinations;
}

/**
 * The points that differ on this axis alone, line by line, each in the order of its levels. None of a random sample.
 */
export function linesAlong({ axes, points }: Grid, axis: number): number[][] {
  if (!isGrid({ axes, points })) return [];
  const lines = Map.groupBy(points.keys(), (point) => points[point]?.toSpliced(axis, 1).join());
  const level = (point: number) => points[point]?.[axis] ?? 0;
  return [...lines.values()].map((line) => line.sort((a, b) => level(a) - level(b)));
}

/** An axis of the sweep with its number. */
export interface Numbered {
  readonly axis: Axis;
  readonly index: number;
}

/** The axes on which points differ, or all where there is but one level on each. */
export function variedAxes(axes: readonly Axis[]): Numbered[] {
  const all = axes.map((axis, index) => ({ axis, index }));
  const varied = all.filter(({ axis }) => axis.levels.length > 1);
  return varied.length === 0 ? all : varied;
}

/** At most `max` of them, spread evenly from the first to the last. */
export function evenlyPicked<Item>(items: readonly Item[], max: number): readonly Item[] {
  if (items.length <= max) return items;
  return Array.from({ length: max }, (_, index) => Math.round((index * (items.length - 1)) / (max - 1))).flatMap(
    (index) => items.slice(index, index + 1),
  );
}

/** Whether an axis changes the environment of a cluster. Its best level is not a choice, only the easiest task. */
export function isEnvironment({ paths }: Pick<Axis, "paths">): boolean {
  return paths.some(isConditionField);
}

/** The axis along which the cluster grows. */
interface SizeAxis {
  /** The index of the axis. */
  readonly axis: number;
  /** The number of nodes at each level. */
  readonly nodes: readonly number[];
}

/** Null where all points have as many nodes. */
export function sizeAxisOf(axes: readonly Axis[]): SizeAxis | null {
  const axis = axes.findIndex(({ paths }) => paths.includes(sizePath));
  if (axis < 0) return null;
  const { paths = [], levels = [] } = axes[axis] ?? {};
  const nodes = levels.map(({ values }) => Number(values[paths.indexOf(sizePath)]));
  return new Set(nodes).size === 1 ? null : { axis, nodes };
}

const sizePath = "cluster.nodes";
