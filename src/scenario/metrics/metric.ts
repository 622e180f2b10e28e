/**
 * What a metric's value counts: nanoseconds, bytes, bytes per second, a fraction of one (`share`), a multiple of one
 * (`ratio`), or plain things (`count`; may be a mean and so not whole).
 */
export type MetricUnit = "ns" | "B" | "B/s" | "share" | "ratio" | "count";

/** A way to measure a metric over a part of the run: some keys, some nodes, a window of time (`from`, `to`). */
export type Qualifier = "keys" | "nodes" | "window";

/** One metric of a run under the name that scenarios, reports, baselines and comparisons use for it. */
export interface Metric<Name extends string = string> {
  /** Path as in `membership.time`. */
  readonly name: Name;
  readonly unit: MetricUnit;
  /** A human-readable name, in lower case. */
  readonly label: string;
  /** Which direction is worse; `neither` for metrics that only describe a run. */
  readonly worse: "higher" | "lower" | "neither";
  /** Over which parts of a run an expectation may have it measured. */
  readonly qualifiers: readonly Qualifier[];
  /** Whether every run has a value. Otherwise there is none where it never happened. */
  readonly always: boolean;
}

/** The statistics of a distribution. */
export const statistics = ["mean", "p50", "p90", "p99", "max"] as const;
export type Statistic = (typeof statistics)[number];

/** What a metric is about. */
export type Family =
  | "membership"
  | "settling"
  | "dissemination"
  | "catchUp"
  | "age"
  | "hops"
  | "bound"
  | "traffic"
  | "warmup"
  | "steady"
  | "connections"
  | "overlay"
  | "detection"
  | "recovery"
  | "workload"
  | "readable"
  | "application"
  | "gauge"
  | "protocol";

/** What measures a metric over a part of a run; see `instruments` in src/measure/metrics/expectations.ts. */
export type InstrumentName =
  | "spread"
  | "infos"
  | "copies"
  | "costs"
  | "bytes"
  | "protocol"
  | "views"
  | "counts"
  | "callbackQueues"
  | "connections"
  | "steady"
  | "age"
  | "readable";

/** What a scenario must have for a metric to apply. */
export type Need =
  | "cockroach"
  /** A protocol other than CockroachDB's. */
  | "hosted"
  /** Nodes that list their members: those of another protocol, the library, or an application. */
  | "memberLists"
  | "application"
  | "zones"
  /** Code that can call `host.gauge`. */
  | "gauges"
  | "membership"
  /** Lasting connections or, without them, views of the other nodes. */
  | "peers"
  /** Messages that gossipsim can look into, unlike those of a program. */
  | "contents";

/**
 * How the rest of gossipsim treats a metric. They are apart from `Metric`, which is public and stored in reports, so a
 * new trait changes no format.
 */
export interface Traits {
  readonly family?: Family;
  readonly needs?: readonly Need[];
  /** Required with `qualifiers`. */
  readonly instrument?: InstrumentName;
  /** The distribution of which this is one statistic. */
  readonly distribution?: string;
  readonly statistic?: Statistic;
  /** It is the time for an update to reach this percentage of the nodes. */
  readonly reach?: number;
  /** Runs also have it for each kind of key, as in `readable.keys.load:*`. */
  readonly isByKind?: true;

  /** What has to happen before it has a value. A `milestone` is a state that every healthy run reaches. */
  readonly awaits?: "milestone" | "delivery" | "detection" | "recovery";
  /** Why it has no value if that did not happen. */
  readonly never?: string;
  /** Why it has no value if there was nothing to measure. */
  readonly nothing?: string;
  /** The events among which `explain` finds the one that decided it. */
  readonly cases?: "arrivals" | "membership" | "settling" | "disconnections" | "deaths" | "returns";

  /** It is about the traffic of this layer. */
  readonly layer?: "payload" | "wire";
  /** The total whose changes it helps to explain. */
  readonly partOf?: "bytes.total" | "bytes.wire" | "bytes.infos" | "bytes.envelope";
  /** It counts traffic between sites, which cloud providers bill. */
  readonly isBilled?: true;
  /** It is a mean over the nodes, without being a statistic of a distribution. */
  readonly isMeanPerNode?: true;
  /** The metric, or distribution, that a user means who limits this size by a rate. */
  readonly rate?: string;
  /** The metric that is its physical lower bound. */
  readonly bound?: string;

  /** It is measured on the selected keys' updates, and proves nothing without any. */
  readonly isOfUpdates?: true;
  /** A low value shows that an application has published nothing. */
  readonly showsSilence?: true;
  /** Nodes that are down miss nothing, so it looks perfect in a total outage. */
  readonly isFlatteredByOutage?: true;
  /** Comparisons judge from it whether a side delivered less. */
  readonly showsShortfall?: true;
  /** A limit on it is a limit on lost updates. */
  readonly isOfLosses?: true;
}

type Properties = Partial<Pick<Metric, "worse" | "qualifiers" | "always">> & Traits;

/** A metric as the catalogue declares it. */
export type CatalogEntry<Name extends string = string> = Pick<Metric<Name>, "name" | "unit" | "label"> & Properties;

export function metric<Name extends string>(
  name: Name,
  unit: MetricUnit,
  label: string,
  properties: Properties = {},
): CatalogEntry<Name> {
  return { name, unit, label, ...properties };
}

/** Gives metrics these properties, unless they have their own. Needs add up. */
export function group<One extends CatalogEntry>(shared: Properties, entries: readonly One[]): One[] {
  return entries.map((entry) => ({ ...shared, ...entry, needs: [...(shared.needs ?? []), ...(entry.needs ?? [])] }));
}

/** Marks metrics as having a value in every run. */
export function always<One extends CatalogEntry>(entries: readonly One[]): One[] {
  return group({ always: true }, entries);
}

interface DistributionProperties extends Omit<Properties, "isByKind"> {
  /** What each statistic is of, where that is not its name. */
  readonly words?: Readonly<Partial<Record<Statistic, string>>>;
  /** The statistics that runs also have for each kind of key. */
  readonly byKind?: readonly Statistic[];
}

/** A metric for each statistic. */
export function distribution<Name extends string>(
  name: Name,
  unit: MetricUnit,
  label: string,
  { words = {}, byKind = [], ...properties }: DistributionProperties = {},
): CatalogEntry<`${Name}.${Statistic}`>[] {
  const usual = { mean: "mean", p50: "median", p90: "p90", p99: "p99", max: "max" };
  return statistics.map((statistic) =>
    metric(`${name}.${statistic}`, unit, `${label}, ${words[statistic] ?? usual[statistic]}`, {
      ...properties,
      distribution: name,
      statistic,
      ...(byKind.includes(statistic) && { isByKind: true }),
    }),
  );
}

/** The public part of an entry. */
export function metricIn<Name extends string>(entry: CatalogEntry<Name>): Metric<Name> {
  const { name, unit, label, worse = "higher", qualifiers = [], always = false } = entry;
  return { name, unit, label, worse, qualifiers, always };
}
