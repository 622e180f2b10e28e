import { infoSizePrefix, updateTrafficMetric } from "../measure/costs/gated-costs.ts";
import { kindIn, prefixEntry } from "../scenario/metrics/by-key.ts";
import { metricByName } from "../scenario/metrics/catalog.ts";
import type { Metric } from "../scenario/metrics/metric.ts";
import { wordingOf } from "../scenario/metrics/wording.ts";

/** The description of a metric, by its name. */
export type RecordedMetric = Pick<Metric, "name" | "unit" | "label" | "worse">;

/** A metric of the list, or one of a prefix of keys; of one that is not known any more, no more than the name. */
export function metricNamed(name: string): RecordedMetric {
  const known = metricByName.get(name);
  if (known !== undefined) return known;
  const kind = kindIn(name);
  if (kind !== null) {
    const { unit, label, worse } = metricNamed(kind.metric);
    return { name, unit, worse, label: `${wordingOf({ name, label })} of ${kind.pattern}` };
  }
  if (name.startsWith(infoSizePrefix))
    return { name, unit: "B", label: `size of an info of ${name.slice(infoSizePrefix.length)}`, worse: "higher" };
  if (name === updateTrafficMetric)
    return { name, unit: "B/s", label: "wire bytes per second of all updates", worse: "higher" };
  const ofPrefix = prefixEntry(name);
  if (ofPrefix === undefined) return { name, unit: "count", label: name, worse: "neither" };
  return { name, unit: ofPrefix.unit, label: ofPrefix.label, worse: "higher" };
}
