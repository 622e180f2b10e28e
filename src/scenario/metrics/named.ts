import { suggestion } from "../nearest-name.ts";
import type { Problems } from "../problems.ts";
import { show } from "../written.ts";
import { kindIn } from "./by-key.ts";
import { isDistribution, metricByName } from "./catalog.ts";
import { statistics } from "./metric.ts";
import { metricNameOf, plainLabels } from "./row-labels.ts";
import { addedShareIn } from "./timed-shares.ts";

/** Null if this is the name of a metric that can be compared. */
export function whyNoMetric(name: string): string | null {
  if (metricByName.has(`${name}.p50`)) return `${name} needs a statistic, as in ${name}.p50 or ${name}.max`;
  return metricByName.has(name) ? whyNoQuantity(name) : unknownMetric(name);
}

/** What to say of a text that names no metric. `others` are accepted in this place too. */
export function unknownMetric(text: string, others: readonly string[] = []): string {
  return whyOnlyRow(text) ?? `no metric is called ${show(text)}${metricSuggestion(text, others)}`;
}

const allMetrics = "; docs/metrics.md#all-metrics lists the metrics";

/** The nearest name or label, for the end of a message. */
export function metricSuggestion(text: string, others: readonly string[] = [], otherwise = allMetrics): string {
  const [times] = /^dissemination\.t-?\d+(?:\.\d+)?/.exec(text) ?? [];
  if (times !== undefined && !isDistribution(times))
    return "; shares go from t0.001 to t100, written like t80 or t99.9";
  // A listed name may be nearer, but is of another share.
  const share = addedShareIn(text.replace(/^(?=t\d)/, "dissemination."));
  if (share !== undefined) return `; dissemination.t${share} has the statistics ${statistics.join(", ")}`;
  // In braces or brackets, YAML ends a name at a comma.
  if (plainLabels.some(([, label]) => label !== text && label.split(", ").includes(text)))
    return "; if that is part of a row's label, write all of it, in quotes because of its comma";
  const suffix = /,.*| at start-up$/.exec(text)?.[0] ?? "";
  const labels = plainLabels.map(([, label]) => label + suffix).filter((label) => metricNameOf(label) !== label);
  const whole = labels.find((label) => label.replace(/ \(\w+\)/, "") === text.toLowerCase());
  const meant = whole ?? text.replace(/\.median$/, ".p50").replace(/\b(?:avg|average)\b/, "mean");
  return suggestion(meant, [...others, ...metricByName.keys(), ...labels], otherwise);
}

/** The metrics of an option such as `--metric a,b`. A comma before a space may also be part of a label. */
export function metricNamesOfList(list: string): string[] {
  return list.split(/,(?! )/).flatMap((part) => {
    const [whole, names] = [metricNameOf(part.trim()), part.split(",").map((one) => metricNameOf(one.trim()))];
    return whole === part.trim() || names.every(metricByName.has) ? names : whole;
  });
}

/** Null unless tables have such a row although it is no metric, as for one kind of key. */
export function whyOnlyRow(name: string): string | null {
  const bill = /^(?:monthly bill(?:, (regions|zones))?|across sites a month)(?:, with faults)?$/.exec(name);
  if (bill) return `${show(name)} is no metric; it follows from "across ${bill[1] ?? "sites"}, steady", so name that`;
  if (name.startsWith("info size, ")) return `${show(name)} is no metric; only a baseline with a threshold judges it`;
  const kind = kindIn(name);
  if (kind === null || metricByName.has(name)) return null;
  return `${show(name)} is a row for one kind of key; name ${kind.metric}, and select ${show(kind.pattern)} with "keys" in expect, or with measure.keys`;
}

/** Null unless the metric is an id, of which a mean or a limit makes no sense. */
export function whyNoQuantity(name: string): string | null {
  if (name === "bytes.busiestNode") return `${name} is only a node's id; its rate is bytes.wirePerSecondPerNode.max`;
  if (name === "steady.busiestNode") return `${name} is only a node's id; its rate is steady.busiestNodeWirePerSecond`;
  return name === "bytes.busiestNodeOfUpdates"
    ? `${name} is only a node's id; its bytes are bytes.busiestNodeWirePerUpdate`
    : null;
}

/** The rows that the scenario adds. A protocol may lack one of them, since other sides of a comparison may have it. */
export function resolveScorecard(
  written: string | readonly string[] = [],
  problems: Problems,
): { scorecard?: readonly string[] } {
  const names = [written].flat();
  for (const [index, name] of names.entries()) {
    const problem = whyNoMetric(name);
    if (problem !== null) problems.add(typeof written === "string" ? ["scorecard"] : ["scorecard", index], problem);
  }
  return names.length === 0 ? {} : { scorecard: names };
}
