import type { Duration, Time } from "../../kernel/time.ts";
import type { Points } from "./reported-series.ts";
import type { RunModel, Version } from "./run-model.ts";

interface Spread {
  readonly time: Time;
  /** Null: not by the end of the run. */
  readonly took: Duration | null;
}

/** More points than there are pixels say no more. */
const maxPoints = 4000;

/**
 * By time of publication: how long versions took until 99 % of the nodes had them or a newer one, as in
 * `dissemination.t99`; and the age at the end of the run of those that never got so far.
 */
export function spreadPoints(run: RunModel): { readonly reached: Points; readonly missing: Points } {
  const { endTime, keys, thinned } = run.header;
  const every = Math.ceil(run.versions.length / maxPoints);
  const shown = new Set(run.versions.filter((_, index) => index % every === 0));
  const spreads = keys.flatMap((key) => spreadsOf(run, key, shown)).sort((a, b) => a.time - b.time);
  const reached = spreads.flatMap(({ time, took }) => (took === null || took === 0 ? [] : { time, value: took }));
  const slowest = reached.reduce((most, { value }) => Math.max(most, value), 0);
  // Younger ones may be under way, and in a thinned recording the version that overtook one may be left out.
  const lost = spreads.filter(({ time, took }) => took === null && endTime - time > slowest && thinned.versions === 1);
  return { reached: pointsOf(reached), missing: pointsOf(lost.map(({ time }) => ({ time, value: endTime - time }))) };
}

function spreadsOf(run: RunModel, key: string, shown: ReadonlySet<Version>): Spread[] {
  /** By node: when it first had the version or a newer one. */
  const heldFrom = new Map<number, Time>();
  return run
    .versionsOf(key)
    .toReversed()
    .flatMap((version) => {
      if (run.header.thinned.versions > 1) heldFrom.clear();
      for (const { node, time } of run.arrivalsOf(version))
        heldFrom.set(node, Math.min(time, heldFrom.get(node) ?? time));
      return shown.has(version) ? { time: version.time, took: timeToReach(run, version.time, heldFrom) } : [];
    });
}

/** Nodes count that were up at the publication, unless they went down without it. */
function timeToReach(run: RunModel, published: Time, heldFrom: ReadonlyMap<number, Time>): Duration | null {
  const arrivals: Time[] = [];
  for (let node = 1; node <= run.header.nodes; node++) {
    const time = heldFrom.get(node) ?? Number.POSITIVE_INFINITY;
    if (run.remembers(node, published, time)) arrivals.push(time);
  }
  const last = arrivals.sort((a, b) => (a < b ? -1 : 1))[Math.ceil(arrivals.length * 0.99) - 1] ?? published;
  return Number.isFinite(last) ? last - published : null;
}

function pointsOf(points: readonly { readonly time: Time; readonly value: number }[]): Points {
  return { times: points.map(({ time }) => time), values: points.map(({ value }) => value) };
}
