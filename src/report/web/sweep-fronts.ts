import { paretoFront } from "../charts/pareto-front.ts";
import type { SweepData, SweepPoint } from "../html/sweep-data.ts";
import type { PlaneChoice } from "./sweep-controls.ts";

/** A point where it is drawn. */
export interface PlanePoint {
  readonly x: number;
  readonly y: number;
  /** Index into the points of the sweep. */
  readonly index: number;
  readonly point: SweepPoint;
}

/** The Pareto fronts to mark, one for each task: of those there is no choice. */
export function frontsOf({ axes }: SweepData, shown: readonly PlanePoint[], { x, y }: PlaneChoice): PlanePoint[][] {
  const candidates = shown.filter(
    ({ point: { mayBeOptimal, censored } }) => mayBeOptimal && !censored.includes(x) && !censored.includes(y),
  );
  const groups = Map.groupBy(candidates, ({ point }) => point.levels.filter((_, axis) => axes[axis]?.isTask).join());
  const fronts = [...groups.values()].map((group) => paretoFront(group, ({ x, y }) => [x, y]));
  // A ring around every point would tell nothing.
  return fronts.flat().length < shown.length ? fronts : [];
}
