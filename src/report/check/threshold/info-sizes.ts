// Test values often compress far better than real ones, so that they can double without costing more on the wire. The
// total payload shows that only for a frequent kind of key. The size of a kind's infos shows it for any.

import { meanBy } from "../../../kernel/sum.ts";
import { groupOf } from "../../../measure/key-group.ts";
import { metricNamesIn, type RunMetrics } from "../../../measure/metric-values.ts";
import { kindIn } from "../../../scenario/metrics/by-key.ts";
import { infoSizePrefix } from "../../run/record.ts";
import { medianMetric } from "../../scorecard/median-jump.ts";

/** In bytes. A smaller info is the lesser part of its message, and a few bytes more would overstate its cost. */
const largeInfo = 128;

/** Gives runs with compression `infos.size.<prefix>`, for each prefix that is of exactly one kind of key. */
export function withInfoSizes<Run extends RunMetrics>(runs: readonly Run[]): readonly Run[] {
  if (!runs.some(({ metrics }) => metrics["wire.compression"])) return runs;
  const prefixes = metricNamesIn(runs).flatMap((name) => {
    const kind = kindIn(name);
    return kind?.metric === medianMetric ? groupOf(kind.pattern) : [];
  });
  // The mean of two kinds would move with their mix.
  const sole = prefixes.filter((prefix) => prefixes.indexOf(prefix) === prefixes.lastIndexOf(prefix));
  return runs.map((run) => {
    const sizes = sole.flatMap((prefix) => {
      const [bytes, sent] = [run.metrics[`infos.bytes.${prefix}`], run.metrics[`infos.sent.${prefix}`]];
      return bytes && sent ? [[infoSizePrefix + prefix, bytes / sent]] : [];
    });
    return { ...run, metrics: { ...run.metrics, ...Object.fromEntries(sizes) } };
  });
}

export function isInfoSize(name: string): boolean {
  return name.startsWith(infoSizePrefix);
}

/** The names of the sizes that are worth judging. */
export function largeInfoSizes(runs: readonly RunMetrics[]): string[] {
  return metricNamesIn(runs).filter(
    (name) => isInfoSize(name) && meanBy(runs, ({ metrics }) => metrics[name] ?? 0) >= largeInfo,
  );
}
