import { sumBy } from "../../kernel/sum.ts";
import type { Time } from "../../kernel/time.ts";
import type { Span } from "../bytes/phases.ts";
import type { Cohort } from "./cohort.ts";

/**
 * How many updates a window holds at their writers' pace. A count jumps by one when a timer shifts across an edge of the
 * window. This counts each writer's periods instead, and those that the edges cut in part.
 */
export function pacedCount({ publications, writers }: Pick<Cohort, "publications" | "writers">, window: Span): number {
  const byWriter = new Map<number | undefined, Time[]>(writers.map((writer) => [writer, []]));
  for (const [index, time] of publications.entries()) byWriter.get(writers[index])?.push(time);
  const all = [...byWriter.values()].map(seriesOf);
  // A node that wrote once shows no period, and is taken to have that of the others.
  const usual = sumBy(all, ({ first, last }) => last - first) / sumBy(all, ({ periods }) => periods);
  return sumBy(all, ({ first, last, periods, count }) => {
    const period = periods > 0 ? (last - first) / periods : usual;
    if (!(period > 0)) return count;
    const cut = Math.min(1, (first - window.from) / period) + Math.min(1, (window.to - last) / period);
    return (count * (periods + cut)) / (periods + 1);
  });
}

/** One writer's updates. Those of a burst follow each other far faster than on average, and share a period. */
function seriesOf(times: Time[]): { first: Time; last: Time; periods: number; count: number } {
  const [first = 0] = times.sort((a, b) => a - b);
  const last = times.at(-1) ?? 0;
  const inBurst = (last - first) / times.length / 4;
  const periods = times.filter((time, index) => time - (times[index - 1] ?? time) > inBurst).length;
  return { first, last, periods, count: times.length };
}
