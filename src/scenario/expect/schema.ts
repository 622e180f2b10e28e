import type * as z from "zod";
import { assertDefined } from "../../kernel/assert.ts";
import { nodeNames } from "../cluster/node-fields.ts";
import { defaults } from "../defaults.ts";
import {
  anyKeys,
  anyNumber,
  byteRate,
  duration,
  enumOf,
  isMapping,
  mapping,
  mappingAndMore,
  nonNegative,
  once,
  oneOf,
  oneOrList,
  paragraphs,
  positiveDurationOr,
  share,
  size,
  text,
} from "../fields.ts";
import {
  distributions,
  isOf,
  type ListedMetricName,
  listedMetrics,
  metricByName,
  traitsOf,
} from "../metrics/catalog.ts";
import type { Metric, MetricUnit, Qualifier } from "../metrics/metric.ts";
import { metricSuggestion, unknownMetric, whyOnlyRow } from "../metrics/named.ts";
import { plainLabels } from "../metrics/row-labels.ts";
import { listedTwin } from "../metrics/timed-shares.ts";
import { wordingOf } from "../metrics/wording.ts";
import { show } from "../written.ts";

/**
 * What may stand under `expect`: for each metric, and for each distribution (meaning its worst value), one expectation
 * or a list of them. Building hundreds of fields is slow, so if all `written` keys are known, the other metrics are left
 * out. An unknown key needs them for its suggestion.
 */
export function expectationFields(written?: readonly string[]) {
  const all = metricFields();
  // No schema can list all shares of the nodes, so it gains those that are written.
  const shares = (written ?? []).filter((name) => !all.has(name) && all.has(listedTwin(name)));
  const isKnown = (name: string) => all.has(name) || all.has(listedTwin(name)) || Object.hasOwn(otherFields(), name);
  const names = [...all.keys()];
  const listed = written?.every(isKnown) ? names.filter((name) => written.includes(name)) : names;
  const fields = Object.fromEntries(listed.map((name) => [name, assertDefined(all.get(name))()]));
  const added: Record<never, never> = Object.fromEntries(shares.map((name) => [name, all.get(listedTwin(name))?.()]));
  const { invariants, gauge, protocol } = otherFields();
  const schema = mapping(
    { invariants, ...(fields as Record<ExpectedName, ReturnType<typeof fieldOf>>), gauge, protocol },
    {
      get: (key) =>
        / |^dissemination\.t-?\d/.test(key)
          ? unknownMetric(key)
          : (whyOnlyRow(key) ??
            `unknown key ${show(key)}${metricSuggestion(key, [...Object.keys(otherFields()), ...names])}`),
    },
  );
  return shares.length === 0 ? schema : (schema.extend(added) as typeof schema);
}

/** For each name, a function that returns its field. */
const metricFields = once(() => {
  const byMean = new Map(distributions.map((name) => [`${name}.mean`, name]));
  const names = listedMetrics.flatMap(({ name }) => [byMean.get(name) ?? [], name].flat());
  const fields = new Map(names.map((name) => [name, once(() => fieldOf(assertDefined(expectedMetric(name))))]));
  // Labels have become names before a scenario is checked. They are here for editors and suggestions.
  for (const [name, label] of plainLabels) {
    const field = assertDefined(fields.get(name));
    fields.set(
      label,
      once(() => field().describe(`Same as \`${name}\`.`)),
    );
  }
  return fields;
});

/** Metrics of one unit and the same qualifiers are alike. */
const kinds = new Map<string, ReturnType<typeof kindOf>>();

function kindOf(metric: Metric) {
  return oneOrList(expectation(metric), "a list of expectations").exactOptional();
}

function fieldOf(metric: Metric) {
  const key = `${metric.unit} ${metric.qualifiers} ${metric.name === hintsAtInfos} ${takesShare(metric.name)} ${isSigned(metric)} ${rateFor(metric.name)} ${usualLimit(metric)}`;
  const kind = kinds.getOrInsertComputed(key, () => kindOf(metric));
  return kind.describe(`Limits on the metric "${wordingOf(metric)}".`);
}

const otherFields = once(() => {
  const own = (family: string) => fieldOf(assertDefined(metricByName.get(`protocol.${family}NAME`)));
  const ofGauge = (part: string) => fieldOf(assertDefined(metricByName.get(`gauge.NAME.${part}`)));
  const byName = (family: string, description: string) =>
    anyKeys(own(`${family}.`), "a mapping from names to expectations")
      .exactOptional()
      .describe(description);
  return {
    invariants: enumOf("hold", "converge")
      .exactOptional()
      .describe(
        paragraphs(
          "`hold` ends a run at the first violated invariant. `converge` also requires that the nodes come to agree (protocols.md#metrics).",
          "CockroachDB's protocol must converge in time after the start and after faults. Other protocols are checked at the end of the run. Every running node must then know every other, and hold every update that is at least `measure.settle` old, unless it has expired or its publisher has gone down. If your code calls `host.state`, states are compared instead of updates. A protocol that stores values must not lose a key, unless `readable.lost` has its own limit.",
        ),
      ),
    gauge: anyKeys(
      mapping({ time: ofGauge("time"), min: ofGauge("min"), median: ofGauge("median"), max: ofGauge("max") }),
      "a mapping from names of gauges to their metrics",
    )
      .exactOptional()
      .describe("For each gauge name, limits on its convergence time and on the nodes' final values."),
    protocol: mappingAndMore(
      {
        messages: byName("messages", "By kind of message: how many are sent."),
        bytes: byName("bytes", "By kind of message: their bytes."),
        parts: byName("parts", "By part of a message: its bytes."),
      },
      own(""),
    )
      .exactOptional()
      .describe("A protocol's own metrics: its counters by name, and these."),
  };
});

/** A metric, or a distribution. */
type ExpectedName = ListedMetricName | DistributionIn<ListedMetricName>;
type DistributionIn<Name> = Name extends `${infer Distribution}.p50` ? Distribution : never;

/** The metric that an expectation under this name is about; undefined for an unknown name. */
export function expectedMetric(name: string): Metric | undefined {
  return metricByName.get(name) ?? metricByName.get(`${name}.max`);
}

/** The limit that a bare value most likely stands for. The opposite one would pass however bad the result is. */
function usualLimit({ worse }: Metric): "min" | "max" {
  return worse === "higher" ? "max" : "min";
}

/** The part of the run that a metric may be limited to. */
const scopeFields = once(() => ({
  keys: text("a pattern of keys")
    .exactOptional()
    .describe("Only keys that match this pattern; `*` stands for anything."),
  nodes: nodeNames()
    .exactOptional()
    .describe("Only these nodes: the senders, receivers or holders, depending on the metric."),
  from: duration().exactOptional().describe("Start of the time window, inclusive."),
  to: positiveDurationOr("end").exactOptional().describe("End of the time window, exclusive."),
}));

function takesShare(name: string): boolean {
  const { reach, statistic } = traitsOf(name);
  return reach !== undefined && statistic === "max";
}

const shareField = once(() => ({
  share: share()
    .exactOptional()
    .describe("The share of updates that must be within `max`. With `over: mean`, all seeds are pooled."),
}));

/** Whether an expectation can have this field, for any metric. */
export function isExpectationField(name: string): boolean {
  return [limitFields(anyNumber), scopeFields(), shareField()].some((fields) => Object.hasOwn(fields, name));
}

function limitFields(limit: (typeof bound)[MetricUnit]) {
  return {
    max: limit().exactOptional().describe("Upper limit, inclusive."),
    min: limit().exactOptional().describe("Lower limit, inclusive."),
    over: enumOf("worst", "mean", "median", "p95")
      .prefault(defaults.over)
      .describe("How several seeds are combined. With `p95`, 95 % of the seeds must meet the limit."),
  };
}

function isSigned({ name, unit }: Pick<Metric, "name" | "unit">): boolean {
  return unit === "count" && isOf(name, "gauge");
}

/** The metric that a user means who limits this size by a rate. */
function rateFor(name: string): string | undefined {
  const { rate, statistic } = traitsOf(name);
  return rate && statistic ? `${rate}.${statistic}` : rate;
}

function limitOf(metric: Metric): (typeof bound)[MetricUnit] {
  const rate = rateFor(metric.name);
  if (rate !== undefined) return () => size(0, Number.MAX_SAFE_INTEGER, `to limit a rate, use ${rate}`);
  return isSigned(metric) ? anyNumber : bound[metric.unit];
}

function expectation(metric: Metric) {
  const { name, qualifiers } = metric;
  const scopes = scopeFields();
  const has = (key: string) => qualifiers.includes(key === "from" || key === "to" ? "window" : (key as Qualifier));
  const kept = Object.fromEntries(Object.entries(scopes).filter(([key]) => has(key))) as Partial<typeof scopes>;
  const misplaced = Object.keys(scopes)
    .filter((key) => !has(key))
    .map((key): [string, string] => [key, withoutQualifier(name, key, qualifiers)]);
  return mapping(
    {
      ...limitFields(limitOf(metric)),
      ...(kept as typeof scopes),
      ...((takesShare(name) ? shareField() : {}) as ReturnType<typeof shareField>),
    },
    new Map([
      ...misplaced,
      ["share", '"share" goes with a dissemination time without a statistic, such as dissemination.t100'],
    ]),
    usualLimit(metric),
  );
}

/** In the units of metrics. */
const bound: Record<MetricUnit, () => z.ZodType<number, string | number>> = {
  ns: duration,
  B: () => size(0, Number.MAX_SAFE_INTEGER),
  "B/s": byteRate,
  share,
  ratio: nonNegative,
  count: nonNegative,
};

/** `name` only affects hints, since similar metrics share their fields. */
function withoutQualifier(name: string, key: string, qualifiers: readonly Qualifier[]): string {
  const has = qualifiers.flatMap((qualifier) => (qualifier === "window" ? ["from", "to"] : [qualifier]));
  const instead = has.length === 0 ? "it is of the whole run alone" : `it can by ${has.join(", ")}`;
  const hint = name === hintsAtInfos && key === "keys" ? "; what keys make up is bytes.infos" : "";
  return `this metric cannot be measured by ${show(key)}; ${instead}${hint}`;
}

const hintsAtInfos = "bytes.total";

/** How far metrics may be from the baseline: all alike, or those that fit a pattern. */
export const toleranceSchema = oneOf(
  { all: share(), some: anyKeys(share(), 'a mapping such as { "dissemination.*": 5 % }') },
  (value) => {
    if (isMapping(value)) return "some";
    return typeof value === "string" || value === 0 ? "all" : { expected: '1 % or { "dissemination.*": 5 % }' };
  },
);

export type DeclaredTolerance = z.output<typeof toleranceSchema>;
export type DeclaredExpectations = Omit<z.output<ReturnType<typeof expectationFields>>, "invariants">;
