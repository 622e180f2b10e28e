import type { Measurements } from "./measurements.ts";

/** A time in nanoseconds, and the value from then on. */
export type CurvePoint = readonly [time: number, value: number];

/** What the convergence chart draws of one run, small enough to be kept for thousands of runs. */
export interface ConvergenceCurves {
  /** Share of membership known; empty where nodes publish no descriptors. */
  readonly membership: readonly CurvePoint[];
  /**
   * Share of the deliveries that were due, by the time since publication. It ends below 1 where some were never made.
   */
  readonly dissemination: readonly CurvePoint[];
  /** Bytes sent so far; the last point is at the end of the run. */
  readonly bytes: readonly CurvePoint[];
}

/** The most points that one curve keeps. */
export const maxCurvePoints = 80;

/** Journals hold the curve of the payload. */
export function convergenceCurves(
  measurements: Measurements,
  bytes: "payload" | "wire" = "payload",
): ConvergenceCurves {
  const { membership, dissemination } = measurements;
  const arrivals = dissemination.cdf.map(({ time, share }): CurvePoint => [time, share]);
  return {
    membership: thinned(membership.series.map(({ time, share }) => [time, share])),
    dissemination: arrivals.length === 0 && dissemination.undelivered > 0 ? [[0, 0]] : thinned(arrivals),
    bytes: bytesSoFar(measurements, bytes === "wire"),
  };
}

/**
 * Keeps the points at which the share has moved by a step, those at which it becomes or stops being whole, and the last
 * change.
 */
function thinned(shares: readonly CurvePoint[]): CurvePoint[] {
  const changes = shares.filter(([, share], index) => share !== shares[index - 1]?.[1]);
  for (let step = 0.005; ; step *= 1.5) {
    const kept: CurvePoint[] = [];
    for (const [index, [time, share]] of changes.entries()) {
      const before = kept.at(-1)?.[1] ?? -1;
      // A membership that flaps a thousand times has no room for each time.
      const isTurn = step < 0.1 && (share === 1) !== (before === 1);
      if (isTurn || Math.abs(share - before) >= step || index === changes.length - 1) kept.push([time, share]);
    }
    if (kept.length <= maxCurvePoints) return kept.map(([time, share]) => [time, Math.floor(share * 1e4 + 1e-6) / 1e4]);
  }
}

function bytesSoFar({ endTime, bytes: { perSecond } }: Measurements, isWire: boolean): CurvePoint[] {
  const { bin, infos, stamps, identity, envelope, wire } = perSecond;
  const every = Math.ceil(infos.length / (maxCurvePoints - 2));
  const points: CurvePoint[] = [[0, 0]];
  let sum = 0;
  for (const index of infos.keys()) {
    for (const part of isWire ? [wire] : [infos, stamps, identity, envelope]) sum += part[index] ?? 0;
    const end = (index + 1) * bin;
    if ((index + 1) % every === 0 && end < endTime) points.push([end, sum]);
  }
  return [...points, [endTime, sum]];
}
