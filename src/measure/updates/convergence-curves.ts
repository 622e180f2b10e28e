import { isCockroachRun, type Measurements } from "../measurements.ts";
import type { UpdateTime } from "../spread/slowest-updates.ts";

/** A time in nanoseconds, and the value from then on. */
export type CurvePoint = readonly [time: number, value: number];

/** What the convergence chart draws of one run, small enough to be kept for thousands of runs. */
export interface ConvergenceCurves {
  /** The share of the membership that is known over time; empty if nodes publish no descriptors. */
  readonly membership: readonly CurvePoint[];
  /** The share of due deliveries made, by the time since publication. It ends below 1 if some were never made. */
  readonly dissemination: readonly CurvePoint[];
  /** The payload bytes sent so far. The last point is at the end of the run. */
  readonly bytes: readonly CurvePoint[];
  /** The wire bytes sent so far. This curve and those below are absent from journals before version 3. */
  readonly wire?: readonly CurvePoint[];
  /** The share of due deliveries not yet made, with points that suit a logarithmic scale. */
  readonly tail?: readonly CurvePoint[];
  /** The share of observers that have noticed an outage, by the time since it began; empty without outages. */
  readonly detection?: readonly CurvePoint[];
  /** Set where nodes declare nobody dead, so that `detection` counts the peers that have disconnected. */
  readonly countsDisconnections?: true;
  /** The longest time for which an update, and an outage, was followed. */
  readonly observed?: { readonly dissemination: number; readonly detection: number };
  /** The slowest update of the user's keys at each time of publication. A journal has it only for runs with faults. */
  readonly updates?: readonly UpdateTime[];
}

/** The most points that one curve keeps in a journal. */
export const maxCurvePoints = 80;

/** The most points that a curve keeps if there are few runs. It exceeds the size of a histogram of deliveries. */
export const fineCurvePoints = 1000;

export function convergenceCurves(measurements: Measurements, maxPoints = maxCurvePoints): ConvergenceCurves {
  const { membership, dissemination, detection } = measurements;
  const pointsOf = (series: typeof dissemination.cdf) => series.map(({ time, share }): CurvePoint => [time, share]);
  const isLost = dissemination.cdf.length === 0 && dissemination.undelivered > 0;
  const arrivals: CurvePoint[] = isLost ? [[0, 0]] : pointsOf(dissemination.cdf);
  const noticed = pointsOf(detection.noticed ?? []);
  return {
    membership: thinned(pointsOf(membership.series), maxPoints),
    dissemination: thinned(arrivals, maxPoints),
    bytes: bytesSoFar(measurements, false),
    wire: bytesSoFar(measurements, true),
    tail: tailOf(arrivals, maxPoints),
    detection: noticed.at(-1)?.[1] === 0 ? [[0, 0]] : thinned(noticed, maxPoints),
    ...(noticed.length > 0 && isCockroachRun(measurements) && !detection.dead && { countsDisconnections: true }),
    observed: { dissemination: dissemination.t100.max ?? 0, detection: noticed.at(-1)?.[0] ?? 0 },
    ...(dissemination.keys && { updates: dissemination.slowest ?? [] }),
  };
}

/** Keeps the points at which the missing share has fallen by a factor, and the last one. */
function tailOf(arrivals: readonly CurvePoint[], maxPoints: number): CurvePoint[] {
  for (let step = 0.001; ; step *= 1.5) {
    const kept: CurvePoint[] = [];
    for (const [index, [time, share]] of arrivals.entries()) {
      const missing = Math.max(0, Number((1 - share).toPrecision(5)));
      if (missing * (1 + step) < (kept.at(-1)?.[1] ?? 1) || index === arrivals.length - 1) kept.push([time, missing]);
    }
    if (kept.length <= maxPoints) return kept;
  }
}

/** Keeps the points at which the share has moved by a step, reaches or leaves 1, or changes for the last time. */
function thinned(shares: readonly CurvePoint[], maxPoints: number): CurvePoint[] {
  const changes = shares.filter(([, share], index) => share !== shares[index - 1]?.[1]);
  for (let step = 0.4 / maxPoints; ; step *= 1.5) {
    const kept: CurvePoint[] = [];
    for (const [index, [time, share]] of changes.entries()) {
      const before = kept.at(-1)?.[1] ?? -1;
      // A curve has no room for every turn of a membership that flaps a thousand times.
      const isTurn = step < 0.1 && (share === 1) !== (before === 1);
      if (isTurn || Math.abs(share - before) >= step || index === changes.length - 1) kept.push([time, share]);
    }
    if (kept.length <= maxPoints) return kept.map(([time, share]) => [time, Math.floor(share * 1e4 + 1e-6) / 1e4]);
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
