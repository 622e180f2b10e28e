import { suggestion } from "../nearest-name.ts";
import type { Problems } from "../problems.ts";
import { show } from "../written.ts";
import { kindIn } from "./by-key.ts";
import { listedMetrics, metricByName } from "./catalog.ts";

/** Null if this is the name of a metric that can be compared. */
export function whyNoMetric(name: string): string | null {
  if (metricByName.has(`${name}.p50`)) return `${name} needs a statistic, as in ${name}.p50 or ${name}.max`;
  const ofKind = whyNoKind(name);
  if (ofKind !== null) return ofKind;
  const known = listedMetrics.map((listed) => listed.name);
  return metricByName.has(name) ? whyNoQuantity(name) : `no metric is called ${show(name)}${suggestion(name, known)}`;
}

/** Null unless this is how reports name a metric of one kind of key, which scenarios select in other ways. */
export function whyNoKind(name: string): string | null {
  const kind = kindIn(name);
  if (kind === null || metricByName.has(name)) return null;
  return `${show(name)} is a row for one kind of key; name ${kind.metric}, and select ${show(kind.pattern)} with "keys" in expect, or with measure.keys`;
}

/** Null unless the metric is an id, of which a mean or a limit makes no sense. */
export function whyNoQuantity(name: string): string | null {
  if (name === "bytes.busiestNode") return `${name} is only a node's id; its rate is bytes.wirePerSecondPerNode.max`;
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
