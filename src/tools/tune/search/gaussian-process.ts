// biome-ignore-all lint/style/noNonNullAssertion: indices into the triangle are in range by construction.

import { logarithm } from "../../../kernel/distributions.ts";
import { sumBy } from "../../../kernel/sum.ts";
import type { GridAxis, Levels } from "./problem.ts";

// Gaussian process regression with a Matérn 5/2 kernel and a length scale for each axis (Rasmussen and Williams 2006,
// algorithm 2.1). The libraries that do this use functions whose last digit depends on the engine, and a search would
// then take another course on another machine.

export interface Observed {
  readonly levels: Levels;
  readonly value: number;
}

export interface Prediction {
  readonly mean: number;
  readonly deviation: number;
}

/** For each axis a length scale, as a share of the axis; last, the noise as a share of the variance. */
type Shape = readonly number[];

/** Predicts one quantity over the grid. It keeps its length scales from one fit to the next. */
export class GaussianProcess {
  readonly #axes: readonly GridAxis[];
  #shape: Shape;
  #shapedAt = 0;

  constructor(axes: readonly GridAxis[]) {
    this.#axes = axes;
    this.#shape = [...axes.map(() => 1), 0.01];
  }

  /** `known`: how many observations there are in all, of which `data` may be a part. */
  fit(data: readonly Observed[], known = data.length): (levels: Levels) => Prediction {
    if (data.length < 2) return () => ({ mean: data[0]?.value ?? 0, deviation: 1 });
    if (known >= 1.25 * this.#shapedAt) {
      this.#reshape(data);
      this.#shapedAt = known;
    }
    const { lower, whitened, mean, variance, kernel } = posterior(this.#axes, this.#shape, data);
    const row = new Float64Array(data.length);
    return (levels) => {
      for (let i = 0; i < data.length; i++) row[i] = kernel(levels, data[i]!.levels);
      solveInPlace(lower, row, data.length);
      return {
        mean: mean + dot(row, whitened),
        deviation: Math.sqrt(variance * Math.max(1e-6, 1 - dot(row, row))),
      };
    };
  }

  /** One step of coordinate descent towards the most probable shape. */
  #reshape(data: readonly Observed[]): void {
    const misfit = (shape: Shape) => posterior(this.#axes, shape, data).misfit + priorMisfit(shape);
    let least = misfit(this.#shape);
    for (const index of this.#shape.keys()) {
      const isNoise = index === this.#axes.length;
      for (const factor of isNoise ? [4, 1 / 4] : [2, 1 / 2]) {
        const value = this.#shape[index]! * factor;
        if (isNoise && value < 1e-4) continue;
        const shape = this.#shape.with(index, value);
        const found = misfit(shape);
        if (found >= least) continue;
        [least, this.#shape] = [found, shape];
        break;
      }
    }
  }
}

/** Length scales are log-normal around the length of their axis. */
function priorMisfit(shape: Shape): number {
  return sumBy(shape.slice(0, -1), (length) => logarithm(length) * logarithm(length));
}

function posterior(axes: readonly GridAxis[], shape: Shape, data: readonly Observed[]) {
  const count = data.length;
  const kernel = kernelOf(axes, shape);
  /** The Cholesky factor of the covariances, row after row. */
  const lower = new Float64Array((count * (count + 1)) / 2);
  let logDeterminant = 0;
  for (let i = 0, at = 0; i < count; at += ++i) {
    const row = lower.subarray(at, at + i);
    for (let j = 0; j < i; j++) row[j] = kernel(data[i]!.levels, data[j]!.levels);
    solveInPlace(lower, row, i);
    const rest = Math.max(1e-9, 1 + shape.at(-1)! - dot(row, row));
    lower[at + i] = Math.sqrt(rest);
    logDeterminant += logarithm(rest);
  }
  const mean = sumBy(data, ({ value }) => value) / count;
  const whitened = Float64Array.from(data, ({ value }) => value - mean);
  solveInPlace(lower, whitened, count);
  const variance = Math.max(1e-9, dot(whitened, whitened) / count);
  // Twice the negative log likelihood, rounded so that no choice depends on the last digit of a logarithm.
  const misfit = Math.fround(count * logarithm(variance) + logDeterminant);
  return { lower, whitened, mean, variance, kernel, misfit };
}

function kernelOf(axes: readonly GridAxis[], shape: Shape): (a: Levels, b: Levels) => number {
  const steps = axes.map(({ size, isOrdered }, axis) => 1 / (shape[axis]! * (isOrdered ? Math.max(1, size - 1) : 1)));
  return (a, b) => {
    let squares = 0;
    for (let axis = 0; axis < steps.length; axis++) {
      const apart = a[axis]! - b[axis]!;
      const distance = steps[axis]! * (apart === 0 || axes[axis]!.isOrdered ? apart : 1);
      squares += distance * distance;
    }
    const r = Math.sqrt(5 * squares);
    return (1 + r + (5 * squares) / 3) * decay(r);
  };
}

/** e^-x for x ≥ 0, from sums and products. */
export function decay(x: number): number {
  const y = x / 256;
  let power = 1 + y * (1 + (y / 2) * (1 + (y / 3) * (1 + y / 4)));
  for (let i = 0; i < 8; i++) power *= power;
  return 1 / power;
}

/** Forward substitution with the first `count` rows. */
function solveInPlace(lower: Float64Array, vector: Float64Array, count: number): void {
  for (let i = 0, at = 0; i < count; at += ++i) {
    let rest = vector[i]!;
    for (let j = 0; j < i; j++) rest -= lower[at + j]! * vector[j]!;
    vector[i] = rest / lower[at + i]!;
  }
}

function dot(a: Float64Array, b: Float64Array): number {
  let sum = 0;
  for (let i = 0; i < a.length; i++) sum += a[i]! * b[i]!;
  return sum;
}
