import { formatDuration } from "../../kernel/units.ts";
import { ownMetricsOf } from "../../protocols/declarations.ts";
import type { NodeNames } from "../cluster/node-names.ts";
import type { Context } from "../context.ts";
import { checkWindow, measureWindow } from "../measure-window.ts";
import { isOf, traitsOf } from "../metrics/catalog.ts";
import { whyNotApplicable } from "../metrics/meaning.ts";
import type { Metric } from "../metrics/metric.ts";
import { whyNoQuantity } from "../metrics/named.ts";
import { suggestion } from "../nearest-name.ts";
import { publishedKeys } from "../protocol/choice.ts";
import { shippedIn } from "../protocol/registry.ts";
import type { Scenario } from "../scenario.ts";
import { checkKeys } from "../workload/published-keys.ts";
import type { FieldPath } from "../written.ts";
import { type DeclaredExpectations, expectedMetric } from "./schema.ts";
import type { Expectation, Scope } from "./settings.ts";

type OfMetric = Exclude<DeclaredExpectations["bytes.total"], undefined>;
type DeclaredExpectation = Exclude<OfMetric, readonly unknown[]>;

/** A distribution's name alone means its worst value, so two spellings can name one metric. */
function formatDuplicate(metric: string, spellings: readonly string[]): string {
  const problem = `${metric} is expected twice over the same part of the run`;
  const short = spellings.find((name) => name !== metric);
  if (short === undefined || !spellings.includes(metric)) return problem;
  return `${problem}, once as ${short}; to override a limit, add .max or .min to the name as the file has it, as in --set expect.${metric}.max=VALUE`;
}

/** The expectations of a scenario in the order of the list of metrics, each of which can be met and can be violated. */
export function resolveExpectations(
  declared: DeclaredExpectations,
  scenario: Scenario,
  names: NodeNames,
  context: Context,
): Expectation[] {
  const published = publishedKeys(scenario);
  const scopeOf = (expectation: DeclaredExpectation, metric: Metric, path: FieldPath): Scope => {
    const { keys, nodes } = withoutNeedlessKeys(expectation, metric.name);
    if (keys !== undefined) checkKeys(keys, published, [...path, "keys"], context.problems);
    checkWindow(expectation, path, context);
    const found = nodes === undefined ? null : names.findAll(nodes, [...path, "nodes"]);
    return {
      keys: keys ?? null,
      nodes: found?.length === scenario.cluster.nodes.length ? null : found,
      ...windowOf(expectation, metric, scenario),
    };
  };
  const seen = new Map<string, string>();
  return byMetric(declared).flatMap(([steps, expectations]) => {
    const path: FieldPath = ["expect", ...steps];
    const metric = expectedMetric(steps.join("."));
    if (metric === undefined) {
      context.problems.add(path, "expected a name of letters, digits and hyphens");
      return [];
    }
    const lack =
      whyNoQuantity(metric.name) ?? whyNotApplicable(metric.name, scenario) ?? lackedByPreset(metric.name, scenario);
    if (lack !== null) context.problems.add(path, lack);
    const several = Array.isArray(expectations);
    return [expectations].flat().map((expectation, index): Expectation => {
      const at = several ? [...path, index] : path;
      checkBounds(expectation, metric, at, context);
      const scope = scopeOf(expectation, metric, at);
      const { over, min = null, max = null, share } = expectation;
      const id = JSON.stringify([metric.name, over, scope, share]);
      const [name, earlier] = [steps.join("."), seen.get(id)];
      if (earlier !== undefined) context.problems.add(at, formatDuplicate(metric.name, [earlier, name]));
      seen.set(id, name);
      return { metric: metric.name, scope, over, min, max, ...(share === undefined ? {} : { share }) };
    });
  });
}

/** With the path under `expect`, at which gauges and a protocol's own metrics are nested. */
function byMetric({ protocol = {}, gauge = {}, ...listed }: DeclaredExpectations): [string[], OfMetric][] {
  const { messages = {}, bytes = {}, parts = {}, ...counters } = protocol;
  const under = (path: string[], fields: object) =>
    Object.entries(fields).map(([name, field]): [string[], OfMetric] => [[...path, name], field]);
  return [
    ...under([], listed),
    ...Object.entries({ messages, bytes, parts }).flatMap(([family, fields]) => under(["protocol", family], fields)),
    ...under(["protocol"], counters),
    ...Object.entries(gauge).flatMap(([name, fields]) => under(["gauge", name], fields)),
  ];
}

/** Null if it has the metric. A user's module is asked when it is loaded. */
function lackedByPreset(name: string, { protocol }: Scenario): string | null {
  const shipped = shippedIn({ protocol });
  if (shipped === undefined || !isOf(name, "protocol")) return null;
  const known = ownMetricsOf(shipped.protocol);
  return known.includes(name) ? null : `${protocol.preset} has no such metric${suggestion(name, known)}`;
}

/** Its own, or else that of `measure` if the metric can have one. */
function windowOf({ from, to }: DeclaredExpectation, metric: Metric, scenario: Scenario): Pick<Scope, "from" | "to"> {
  if (from === undefined && to === undefined && metric.qualifiers.includes("window")) return measureWindow(scenario);
  return { from: from ?? 0, to: to ?? Number.POSITIVE_INFINITY };
}

/** `keys: "*"` says nothing about a metric that covers all keys in any case. */
function withoutNeedlessKeys(expectation: DeclaredExpectation, metric: string): DeclaredExpectation {
  const { keys = "", ...rest } = expectation;
  return /^\*+$/.test(keys) && !traitsOf(metric).isOfUpdates ? rest : expectation;
}

/** Rejects bounds that every run meets, or none. (A metric without a value violates any bound.) */
function checkBounds(
  { min, max, share, from = 0 }: DeclaredExpectation,
  metric: Metric,
  path: FieldPath,
  context: Context,
): void {
  const { problems, duration, written } = context;
  const { name, unit, always } = metric;
  const wrong = (key: "min" | "max" | "share", why: string) =>
    problems.add([...path, key], `${why}, found ${written([...path, key])}`);
  if (min === undefined && max === undefined) problems.add(path, 'expected "min" or "max" or both, found neither');
  if (min !== undefined && max !== undefined && min > max)
    wrong("min", `expected at most "max", ${written([...path, "max"])}`);
  if (share === 0) wrong("share", "expected more than 0 %, which no run can be below");
  if (share !== undefined && min !== undefined) wrong("min", 'expected only "max" beside "share"');
  if (min === 0 && always && name !== mayBeNegative && !waivable.includes(name))
    wrong("min", "expected more than 0, which no run can be below");
  // For `overloaded`, that limit is how a scenario allows it.
  if (max !== undefined && max >= 1 && unit === "share" && always && name !== "overloaded")
    wrong("max", "expected less than 100 %, which no run can be above");
  if (max !== undefined && max < 1 && isOf(name, "hops"))
    wrong("max", "expected at least 1: no info arrives over fewer hops");
  // Network latencies are not limited by the duration of the run.
  if (unit !== "ns" || name === "bound.time" || min === undefined) return;
  const longest = isOf(name, "dissemination") ? duration - from : duration;
  if (min > longest) wrong("min", `expected at most ${formatDuration(longest)}, as long as a run can take over it`);
}

/** What compression adds. */
const mayBeNegative = "wire.compression";

/** A working cluster has more than 0 of these, so `min: 0` says something: that this one need not. */
const waivable = ["running", "connected", "dissemination.published", "dissemination.deliveries"];
