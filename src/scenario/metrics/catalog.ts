// Looks up the metrics of entries.ts, and those that users name.

import { ofAllKinds, prefixEntry } from "./by-key.ts";
import { furtherEntries, usualEntries } from "./entries.ts";
import { type CatalogEntry, type Family, type Metric, metricIn, type Need, type Traits } from "./metric.ts";
import { type OwnMetricName, ownEntry } from "./own-metrics.ts";
import { shareEntry } from "./timed-shares.ts";

export type ListedMetricName = (typeof usualEntries | typeof furtherEntries)[number]["name"];
export type MetricName = ListedMetricName | OwnMetricName;

const entries: readonly CatalogEntry<MetricName>[] = [...usualEntries, ...furtherEntries];

/** All metrics, including those that runs of CockroachDB's protocol lack. */
export const listedMetrics: readonly Metric<MetricName>[] = entries.map(metricIn);

/**
 * The one list of metrics behind terminal, Markdown, replications, expectations and baselines, in the order of reading.
 */
export const metrics: readonly Metric<MetricName>[] = listedMetrics.slice(0, usualEntries.length);

const listedByName = new Map<string, Metric<MetricName>>(listedMetrics.map((metric) => [metric.name, metric]));

function unlistedEntry(name: string): CatalogEntry<MetricName> | undefined {
  return ownEntry(name) ?? (shareEntry(name) as CatalogEntry<MetricName> | undefined);
}

function unlistedMetric(name: string): Metric<MetricName> | undefined {
  const entry = unlistedEntry(name);
  return entry && metricIn(entry);
}

/** By name. `keys` leaves out those that users name. */
export const metricByName = {
  get: (name: string): Metric<MetricName> | undefined => listedByName.get(name) ?? unlistedMetric(name),
  has: (name: string): boolean => metricByName.get(name) !== undefined,
  keys: (): IterableIterator<string> => listedByName.keys(),
};

/** The metrics of these names, in the order of reading; unknown names are left out. */
export function metricsNamed(names: Iterable<string>): Metric<MetricName>[] {
  const wanted = new Set(names);
  const own = [...wanted].flatMap((name) => unlistedMetric(name) ?? []);
  return [...listedMetrics.filter(({ name }) => wanted.has(name)), ...own];
}

/** A metric with statistics instead of one value. In expectations, its name alone means `max`. */
export const distributions: readonly string[] = [...new Set(entries.flatMap(({ distribution }) => distribution ?? []))];

/** Whether it is one of `distributions`, or the times to any other share of the nodes. */
export function isDistribution(name: string): boolean {
  return traitsOf(name).distribution === name;
}

const entryByName = new Map<string, CatalogEntry>(entries.map((entry) => [entry.name, entry]));
for (const entry of entries)
  if (entry.statistic === "max" && entry.distribution) entryByName.set(entry.distribution, entry);

/**
 * A distribution has the traits of its maximum, and a metric of one kind of key those of the metric of all keys. A name
 * that is unknown, as in an old file, has none.
 */
export function traitsOf(name: string): Traits {
  const listed = entryByName.get(name) ?? entryByName.get(ofAllKinds(name));
  return listed ?? unlistedEntry(name) ?? shareEntry(`${name}.max`) ?? prefixEntry(name) ?? {};
}

export function isOf(name: string, ...families: Family[]): boolean {
  const { family } = traitsOf(name);
  return family !== undefined && families.includes(family);
}

export function needs(name: string, need: Need): boolean {
  return traitsOf(name).needs?.includes(need) ?? false;
}
