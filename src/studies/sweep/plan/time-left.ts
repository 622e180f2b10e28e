import { assertDefined } from "../../../kernel/assert.ts";
import { sum } from "../../../kernel/sum.ts";
import type { SweepEstimate } from "./estimate.ts";

/** Estimates the remaining time of a sweep. */
export interface TimeLeft {
  /** Call when a run of this point starts. */
  begin(point: number): UnderWay;
  /** Null while there is no estimate. */
  now(): { readonly milliseconds: number; readonly isLowerBound: boolean } | null;
}

export interface UnderWay {
  /** Call when the run is over, with its duration; null when it failed. */
  end(milliseconds: number | null): void;
}

/**
 * Estimates from trials, corrected by finished runs: runs of the same point predict the next one of it, and all
 * finished runs together scale the estimates of the other points. `points` has one entry per run; `clock` returns
 * milliseconds.
 */
export function expectedTimeLeft(
  points: readonly number[],
  { perRun, isLowerBound }: SweepEstimate,
  { width, clock }: { readonly width: number; readonly clock: () => number },
): TimeLeft {
  const waiting = new Map<number, number>();
  for (const point of points) waiting.set(point, (waiting.get(point) ?? 0) + 1);
  const underWay = new Set<{ readonly point: number; readonly startedAt: number }>();
  const finished = new Map<number, { count: number; milliseconds: number }>();
  const all = { expected: 0, milliseconds: 0 };

  const timeOf = (point: number): number => {
    const known = finished.get(point);
    if (known !== undefined) return known.milliseconds / known.count;
    return perRun(point) * (all.expected > 0 ? all.milliseconds / all.expected : 1);
  };

  return {
    begin(point) {
      const run = { point, startedAt: clock() };
      const count = assertDefined(waiting.get(point)) - 1;
      if (count === 0) waiting.delete(point);
      else waiting.set(point, count);
      underWay.add(run);
      return {
        end(milliseconds) {
          underWay.delete(run);
          if (milliseconds === null) return;
          all.expected += perRun(point);
          all.milliseconds += milliseconds;
          const known = finished.get(point) ?? { count: 0, milliseconds: 0 };
          finished.set(point, { count: known.count + 1, milliseconds: known.milliseconds + milliseconds });
        },
      };
    },
    now() {
      const now = clock();
      const lefts = [...underWay].map(({ point, startedAt }) => Math.max(0, timeOf(point) - (now - startedAt)));
      const work = [...waiting].reduce((sum, [point, count]) => sum + count * timeOf(point), sum(lefts));
      const unknown = [...waiting.keys(), ...[...underWay].map(({ point }) => point)].some(
        (point) => !finished.has(point),
      );
      return { milliseconds: Math.max(work / width, ...lefts), isLowerBound: isLowerBound && unknown };
    },
  };
}

/** Without trials: the pace of the finished runs continues. */
export function timeLeftByPace(total: number, clock: () => number): TimeLeft {
  const startedAt = clock();
  let done = 0;
  return {
    begin: () => ({
      end(milliseconds) {
        if (milliseconds !== null) done++;
      },
    }),
    now() {
      if (done <= total * minShare) return null;
      return { milliseconds: ((clock() - startedAt) * (total - done)) / done, isLowerBound: false };
    },
  };
}

/** Share of the runs that must be finished before the pace means anything. */
const minShare = 1 / 50;
