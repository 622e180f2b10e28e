import { cockroachKinds } from "../cockroach/metrics.ts";
import { gaugeIn, isGaugeTime } from "./gauge-settings.ts";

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

const list = [
  metric("membership.time", "ns", "membership complete"),
  ...always([
    metric("membership.share", "share", "membership known at the end", { worse: "lower" }),
    metric("membership.lost", "count", "times that membership was lost"),
  ]),
  metric("settled.time", "ns", "settled"),

  ...by(
    ["keys", "nodes", "window"],
    [
      ...always([
        ...by(
          ["keys", "window"],
          [metric("dissemination.published", "count", "info versions published", { worse: "neither" })],
        ),
        metric("dissemination.complete", "count", "versions that reached every node", { worse: "lower" }),
        metric("dissemination.incomplete", "count", "versions that did not reach every node"),
        metric("dissemination.deliveries", "count", "deliveries made", { worse: "neither" }),
        metric("dissemination.overtaken", "count", "versions overtaken somewhere"),
      ]),
      metric("dissemination.delivered", "share", "delivery ratio", { worse: "lower" }),
      ...(["t50", "t90", "t99", "t99.9", "t100"] as const).flatMap((share) =>
        distribution(`dissemination.${share}`, "ns", `${share.slice(1)} % of nodes reached`, {
          mean: "mean of versions",
          p50: "median version",
          p90: "p90 of versions",
          p99: "p99 of versions",
          max: "slowest version",
        }),
      ),
      ...distribution("dissemination.arrival", "ns", "time of the deliveries made", { max: "last" }),
      metric("dissemination.completeShare", "share", "complete broadcasts", { worse: "lower" }),
      metric("dissemination.late", "share", "deliveries made after the deadline"),
      ...distribution("catchUp", "ns", "catch-up after a start or restart", { max: "slowest" }),
      ...distribution("age", "ns", "age of what nodes hold"),
    ],
  ),

  ...by(
    ["nodes", "window"],
    [
      ...always([
        metric("bytes.total", "B", "payload bytes sent"),
        metric("bytes.wire", "B", "bytes on the wire"),
        metric("bytes.crossSite", "B", "payload bytes sent between sites"),
        metric("bytes.messages", "count", "messages sent"),
        ...by(["keys", "nodes", "window"], [metric("bytes.infos", "B", "infos")]),
        metric("bytes.stamps", "B", "high-water stamps"),
        metric("bytes.identity", "B", "identity"),
        metric("bytes.envelope", "B", "envelope"),
        ...distribution("bytes.perNode", "B", "sent per node", { p50: "median node", max: "busiest node" }),
        ...distribution("bytes.perNodeDown", "B", "received per node", { p50: "median node", max: "busiest node" }),
      ]),
      metric("bytes.wireRate", "B/s", "rate on the wire"),
      metric("bytes.crossSiteWireRate", "B/s", "rate on the wire between sites"),
      ...distribution("bytes.perLink", "B", "sent from one node to another"),
      ...distribution("bytes.perSitePair", "B", "sent from one site to another, or within one"),
      ...distribution("bytes.perSecond", "B/s", "payload sent, bin by bin"),
      ...distribution("bytes.wirePerSecond", "B/s", "on the wire, bin by bin"),
      ...distribution("bytes.wirePerSecondPerNode", "B/s", "rate on the wire per node", {
        p50: "median node",
        max: "busiest node",
      }),
      metric("bytes.busiestNode", "count", "id of the busiest node", { worse: "neither" }),
      ...always([
        ...cockroachKinds.flatMap((kind) => [
          metric(`bytes.${kind}`, "B", `messages of kind ${kind}`),
          metric(`messages.${kind}`, "count", `messages of kind ${kind}`),
        ]),
        metric("wire.protobuf", "B", "on the wire: payload"),
        metric("wire.compression", "B", "on the wire: added by compression"),
        metric("wire.framing", "B", "on the wire: framing"),
        metric("wire.tls", "B", "on the wire: TLS records"),
        metric("wire.headers", "B", "on the wire: TCP/IP headers"),
        metric("wire.acknowledgements", "B", "on the wire: packets with an acknowledgement only"),
        metric("wire.handshake", "B", "on the wire: handshakes"),
        metric("wire.heartbeat", "B", "on the wire: heartbeats"),
        metric("wire.retransmitted", "B", "on the wire: retransmitted"),
      ]),
    ],
  ),

  metric("warmup.bytes", "B", "warm-up, payload"),
  metric("warmup.wire", "B", "warm-up, on the wire"),
  metric("warmup.updates", "count", "updates published in the warm-up", { worse: "neither" }),
  metric("warmup.recurring", "ratio", "recurring updates in the warm-up over timed ones", { worse: "neither" }),
  metric("warmup.needs", "ns", "end of start-up, if updates were timed before it", { worse: "neither" }),
  metric("coldStart.bytes", "B", "cold start, payload"),
  metric("coldStart.wire", "B", "cold start, on the wire"),
  metric("coldStart.bytesPerNode", "B", "cold start, per node"),
  ...by(
    ["window"],
    [
      metric("steady.bytesPerSecond", "B/s", "steady traffic, payload"),
      metric("steady.wirePerSecond", "B/s", "steady traffic, on the wire"),
      metric("steady.bytesPerSecondPerNode", "B/s", "steady traffic, per node"),
      metric("steady.crossSiteBytesPerSecond", "B/s", "steady traffic, between sites"),
      metric("steady.crossSiteWirePerSecond", "B/s", "steady traffic, on the wire between sites"),
      metric("steady.messagesPerSecond", "count", "steady messages per second"),
    ],
  ),
  metric("beforeFaults.crossSiteWirePerSecond", "B/s", "settled traffic before the faults, on the wire between sites"),
  metric("steady.needs", "ns", "duration needed for a steady rate", { worse: "neither", qualifiers: ["window"] }),

  ...by(
    ["nodes", "window"],
    [
      ...always([
        ...by(["keys", "nodes", "window"], [metric("infos.sent", "count", "infos sent")]),
        metric("infos.received", "count", "infos received"),
        metric("infos.refused", "count", "own publications refused"),
        ...by(
          ["keys", "nodes", "window"],
          [metric("infos.fresh", "count", "infos received that were fresh", { worse: "neither" })],
        ),
      ]),
      metric("redundancy", "share", "infos received that were duplicates"),
      metric("infos.copies", "ratio", "copies that a node receives of an update", {
        qualifiers: ["keys", "nodes", "window"],
      }),
      ...always([metric("callbacks", "count", "callbacks run")]),
      ...distribution("callbackQueue.wait", "ns", "wait of infos for slow callbacks"),
      ...distribution("callbackQueue.length", "count", "infos waiting for callbacks, max", {
        p50: "median node",
        max: "any node",
      }),
      ...by(["keys", "nodes", "window"], distribution("hops", "count", "hops at arrival")),
      ...always([
        metric("connections.opened", "count", "connections opened"),
        metric("connections.refused", "count", "connections refused"),
        metric("connections.forwarded", "count", "clients forwarded"),
        metric("connections.duplicate", "count", "duplicate connections"),
        metric("connections.culled", "count", "connections culled"),
        metric("connections.tightened", "count", "connections opened to tighten"),
        metric("connections.closed", "count", "connections closed"),
        metric("connections.failed", "count", "dials failed"),
      ]),
    ],
  ),

  ...distribution("processor.busy", "share", "processor busy", { p50: "median node", max: "busiest node" }),
  ...distribution("processor.backlog", "ns", "longest work without a pause", { p50: "median node", max: "any node" }),
  ...distribution("detection.connections", "ns", "dead node missed by all its peers"),
  ...distribution("detection.liveness", "ns", "liveness record of a dead node out of date"),
  ...distribution("detection.returned", "ns", "returned node known to all"),
  ...always([
    metric("detection.undetected", "count", "outages and returns that were not noticed by all"),
    metric("detection.excused", "count", "unnoticed outages and returns that ended before their deadline", {
      worse: "neither",
    }),
  ]),
  metric("dissemination.beforeEnd", "share", "deliveries made before the end of the run", { worse: "lower" }),
  ...always([metric("dissemination.undecided", "count", "deliveries still awaited when the extra time ran out")]),
  metric("messages.perNodeAndUpdate", "count", "messages per node and update", { qualifiers: ["window"] }),
  metric("infos.perNodeAndUpdate", "count", "infos sent per node and update", { qualifiers: ["window"] }),
  metric("workload.updates", "count", "updates of the workload's keys", { worse: "lower" }),
  metric("workload.sources", "count", "publishers, summed over the kinds of key", { worse: "lower" }),
  metric("workload.overtaken", "share", "deliveries that only a newer value made"),
  metric("workload.share", "share", "the workload's share of the payload", { worse: "neither" }),
  ...always([metric("workload.kinds", "count", "kinds of key in the workload", { worse: "lower" })]),
  ...by(
    ["keys", "nodes", "window"],
    [
      metric("readable.keys", "count", "keys that a live node can read", { worse: "lower" }),
      metric("readable.pending", "count", "keys that a live node is still waiting for", { worse: "neither" }),
      metric("readable.growth", "count", "growth of readable keys per minute"),
    ],
  ),
  metric("recovery.membership", "ns", "membership complete after a fault, longest"),
  metric("recovery.connections", "ns", "settled after a fault, longest"),
  metric("recovery.dissemination", "ns", "infos as fast as before a fault, longest"),
  metric("recovery.bytes", "ratio", "steady traffic after the faults over that before"),
  ...always([metric("recovery.split", "ns", "time for which a split outlasted the faults")]),

  ...always([metric("connected", "share", "runs that ended with all live nodes connected", { worse: "lower" })]),
  ...always([metric("running", "count", "nodes running at the end", { worse: "neither" })]),
  ...always([metric("overlay.edges", "count", "connections open at the end", { worse: "neither" })]),
  metric("overlay.diameter", "count", "diameter of the overlay"),
  ...always([metric("overlay.degree.max", "count", "connections of one node, max")]),
  metric("overlay.cutOff", "count", "nodes cut off by the worst single crash"),

  ...by(
    ["keys", "window"],
    [
      metric("bound.time", "ns", "shortest possible dissemination, median version", { worse: "neither" }),
      ...distribution("bound.stretch", "ratio", "time over the shortest possible", {
        mean: "mean of versions",
        p50: "median version",
        p90: "p90 of versions",
        p99: "p99 of versions",
        max: "slowest version",
      }),
      ...always([metric("bound.bytes", "B", "fewest possible bytes", { worse: "neither" })]),
    ],
  ),
  metric("bound.overhead", "ratio", "bytes over the fewest possible", { qualifiers: ["window"] }),
];

/** The metrics of protocols whose nodes report their views of each other. Counts are of events at each observer. */
const ofViews = [
  ...by(
    ["nodes", "window"],
    always([
      metric("membership.suspicions", "count", "suspicions, at all observers"),
      metric("membership.falseSuspicions", "count", "suspicions of live nodes, at all observers"),
      metric("membership.falseDeaths", "count", "live nodes declared dead, at all observers"),
      metric("membership.falseDeathsOfHealthy", "count", "healthy nodes declared dead, at all observers"),
    ]),
  ),
  ...distribution("detection.dead", "ns", "dead node seen dead by all"),
  ...distribution("detection.firstSuspicion", "ns", "dead or paused node first suspected"),
  ...distribution("detection.firstDeath", "ns", "dead or paused node first declared dead"),
  ...distribution("detection.paused", "ns", "paused node seen dead by all"),
];

const ofApplications = always([metric("app.errors", "count", "unhandled errors in the application's callbacks")]);

const ofGauges = [metric("gauges.converged", "share", "gauges that converged", { worse: "lower" })];

export type ListedMetricName = (typeof list | typeof ofViews | typeof ofApplications | typeof ofGauges)[number]["name"];
export type MetricName = ListedMetricName | `protocol.${string}` | `gauge.${string}`;

/**
 * The one list of metrics behind terminal, Markdown, replications, expectations and baselines, in the order of reading.
 */
export const metrics: readonly Metric<MetricName>[] = list;

/** All metrics, including those that runs of CockroachDB's protocol lack. */
export const listedMetrics: readonly Metric<MetricName>[] = [...list, ...ofViews, ...ofApplications, ...ofGauges];

/** A metric of the user's code is described by its name alone, so that stored results open without that code. */
function ownMetric(name: string): Metric<MetricName> | undefined {
  const gauge = gaugeIn(name);
  if (gauge !== undefined)
    return isGaugeTime(name)
      ? metric(name as MetricName, "ns", `${gauge} converged`)
      : metric(name as MetricName, "count", `${gauge} at the end, ${name.split(".")[2]}`, { worse: "neither" });
  const [, family, own] = /^protocol\.(?:(messages|bytes|parts)\.)?([A-Za-z][\w-]*)$/.exec(name) ?? [];
  if (own === undefined) return undefined;
  const label = family === undefined ? own : family === "parts" ? `bytes of ${own}` : `messages of kind ${own}`;
  const unit = family === "bytes" || family === "parts" ? "B" : "count";
  return metric(name as MetricName, unit, label, { qualifiers: ["nodes", "window"], always: true });
}

const listedByName = new Map<string, Metric<MetricName>>(listedMetrics.map((metric) => [metric.name, metric]));

/** By name. `keys` leaves out protocols' own metrics. */
export const metricByName = {
  get: (name: string): Metric<MetricName> | undefined => listedByName.get(name) ?? ownMetric(name),
  has: (name: string): boolean => metricByName.get(name) !== undefined,
  keys: (): IterableIterator<string> => listedByName.keys(),
};

/** The metrics of these names, in the order of reading; unknown names are left out. */
export function metricsNamed(names: Iterable<string>): Metric<MetricName>[] {
  const wanted = new Set(names);
  const own = [...wanted].flatMap((name) => ownMetric(name) ?? []);
  return [...listedMetrics.filter(({ name }) => wanted.has(name)), ...own];
}

/** A metric with statistics instead of one value. In expectations, its name alone means `max`. */
export const distributions: readonly string[] = listedMetrics
  .filter(({ name }) => name.endsWith(".p50"))
  .map(({ name }) => name.slice(0, -".p50".length));

function metric<Name extends string>(
  name: Name,
  unit: MetricUnit,
  label: string,
  traits: Partial<Omit<Metric, "name">> = {},
): Metric<Name> {
  return { name, unit, label, worse: "higher", qualifiers: [], always: false, ...traits };
}

/** Gives metrics these qualifiers, unless they have their own. */
function by<F extends Metric>(qualifiers: readonly Qualifier[], list: readonly F[]): F[] {
  return list.map((metric) => (metric.qualifiers.length > 0 ? metric : { ...metric, qualifiers }));
}

/** Marks metrics as having a value in every run. */
function always<F extends Metric>(list: readonly F[]): F[] {
  return list.map((metric) => ({ ...metric, always: true }));
}

/** A metric for each statistic; `words` says what each is of, where that is not the name of the statistic. */
function distribution<Name extends string>(
  name: Name,
  unit: MetricUnit,
  label: string,
  words: Readonly<Partial<Record<Statistic, string>>> = {},
) {
  const usual = { mean: "mean", p50: "median", p90: "p90", p99: "p99", max: "max" };
  return statistics.map((statistic) =>
    metric(`${name}.${statistic}`, unit, `${label}, ${words[statistic] ?? usual[statistic]}`),
  );
}
