import type { Axis } from "../../../scenario/sweep/sweep.ts";

/** The axis along which the cluster grows. */
export interface SizeAxis {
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
