import type { Interim } from "../../measure/measure.ts";
import { isCensored, type RunMetrics } from "../../measure/metrics/metric-values.ts";
import { formatMetric } from "../../report/format.ts";
import { visibleLine } from "../../report/safe-text.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { OnProgress } from "../threads/simulator.ts";

/** A run whose results a long command shows as they come. */
export interface NamedRun {
  readonly scenario: Scenario;
  readonly seed: number;
  /** By default the scenario's. */
  readonly name?: string | undefined;
}

function labelOf({ scenario, seed, name = scenario.name }: NamedRun): string {
  return `${visibleLine(name, 64)}, seed ${seed}`;
}

export function formatUnderWay(run: NamedRun, [time, membership, interim]: Parameters<OnProgress>): string {
  const [{ scenario }, label] = [run, labelOf(run)];
  if (time === 0) return label;
  if (time > scenario.duration)
    return `waiting for the last deliveries, ${formatMetric(time - scenario.duration, "ns")} after the end (${label})`;
  const known = scenario.cluster.descriptors ? [`membership ${Math.floor(membership * 100)} %`] : [];
  const figures = [...known, ...(interim ? formatInterim(interim) : [])].join(", ");
  return `${figures} at ${formatMetric(time, "ns")} of ${formatMetric(scenario.duration, "ns")} (${label})`.trim();
}

export function formatFinishedRun(named: NamedRun, run: RunMetrics): string {
  const { "membership.time": time = null, "dissemination.undelivered": missed, "bytes.total": bytes } = run.metrics;
  const median = isCensored(run, "dissemination.t99.p50") ? null : (run.metrics["dissemination.t99.p50"] ?? null);
  const known = `membership ${time === null ? "never complete" : `in ${formatMetric(time, "ns")}`}`;
  const figures = [
    ...(named.scenario.cluster.descriptors ? [known] : []),
    ...formatInterim({ median, bytes: bytes ?? 0 }),
    ...(missed ? [`${formatMetric(missed, "count")} deliveries missed`] : []),
  ];
  return `${labelOf(named)}: ${figures.join(", ")}`;
}

function formatInterim({ median, bytes }: Interim): string[] {
  return [...(median === null ? [] : [`median ${formatMetric(median, "ns")}`]), `${formatMetric(bytes, "B")} sent`];
}
