// Any percentage of the nodes has a time, as in `dissemination.t80.mean`. A run measures those beyond `usualShares`
// only where a metric names them, since each takes memory for every update.

import { timesToReach, usualShares } from "./entries.ts";
import type { CatalogEntry, Statistic } from "./metric.ts";

/** No part of `MetricName`, where it would absorb the listed times, and editors would no longer offer them. */
export type ShareMetricName = `dissemination.t${number}.${Statistic}`;

/** A percentage above 0 and below 100. It has no needless zeros, so that each metric has one name. */
export const sharePattern = String.raw`[1-9]\d?|[1-9]?\d\.\d{0,2}[1-9]`;

const shareName = new RegExp(String.raw`^dissemination\.t(${sharePattern})(?:$|\.\D)`);

interface WithShares {
  readonly timedShares?: readonly number[];
}

/** The percentage with which a name or pattern begins, unless every run measures it. */
export function addedShareIn(name: string): number | undefined {
  const percent = Number(shareName.exec(name)?.[1]);
  return Number.isNaN(percent) || isUsualShare(percent) ? undefined : percent;
}

export function isUsualShare(percent: number): boolean {
  return usualShares.some((usual) => usual === percent);
}

/** All metrics of the `addedShareIn` a name; none without one. */
export function shareEntries(name: string): CatalogEntry<ShareMetricName>[] {
  const percent = addedShareIn(name);
  return percent === undefined ? [] : timesToReach(percent);
}

export function shareEntry(name: string): CatalogEntry<ShareMetricName> | undefined {
  return shareEntries(name).find((entry) => entry.name === name);
}

/** The listed name that takes the same fields in `expect`. */
export function listedTwin(name: string): string {
  const percent = addedShareIn(name);
  return percent === undefined ? name : name.replace(`.t${percent}`, ".t50");
}

/** The scenario, measuring the shares that these metrics name too. */
export function withSharesFor<Scenario extends WithShares>(scenario: Scenario, metrics: readonly string[]): Scenario {
  return withSharesOf(scenario, { timedShares: metrics.flatMap((name) => addedShareIn(name) ?? []) });
}

/** A variant of a scenario, which may lack the sections that named the original's shares, measuring those too. */
export function withSharesOf<Scenario extends WithShares>(
  variant: Scenario,
  { timedShares = [] }: WithShares,
): Scenario {
  return timedShares.length === 0 ? variant : { ...variant, timedShares: union(timedShares, variant.timedShares) };
}

/** All percentages that a scenario's runs time, ascending. */
export function allShares({ timedShares }: WithShares): number[] {
  return union(usualShares, timedShares);
}

function union(some: readonly number[], others: readonly number[] = []): number[] {
  return [...new Set([...some, ...others])].sort((a, b) => a - b);
}

/** Null unless the metric is of a share that a finished run, with these values, did not measure. */
export function whyShareIsMissing(name: string, values: object): string | null {
  if (addedShareIn(name) === undefined || name in values) return null;
  return `${name} was not measured; add it to the scenario's "scorecard", and run again`;
}
