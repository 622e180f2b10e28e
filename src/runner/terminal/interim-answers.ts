import type { Interim } from "../../measure/measure.ts";
import { isCensored, type RunMetrics } from "../../measure/metrics/metric-values.ts";
import { formatMetric } from "../../report/format.ts";
import { visibleLine } from "../../report/safe-text.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { OnProgress } from "../threads/simulator.ts";

/** A run whose results a long command shows as they come. */
export interface RunUnderWay {
  readonly scenario: Scenario;
  readonly label: string;
  progress: Parameters<OnProgress>;
}

export function runUnderWay(scenario: Scenario, seed: number, name: string): RunUnderWay {
  return { scenario, label: `${visibleLine(name, 64)}, seed ${seed}`, progress: [0, 0] };
}

export function formatUnderWay({ scenario, label, progress: [time, membership, interim] }: RunUnderWay): string {
  if (time === 0) return label;
  if (time > scenario.duration)
    return `waiting for the last deliveries, ${formatMetric(time - scenario.duration, "ns")} after the end (${label})`;
  const known = scenario.cluster.descriptors ? [`membership ${Math.floor(membership * 100)} %`] : [];
  const figures = [...known, ...(interim ? formatInterim(interim) : [])].join(", ");
  return `${figures} at ${formatMetric(time, "ns")} of ${formatMetric(scenario.duration, "ns")} (${label})`.trim();
}

export function formatFinishedRun({ scenario, label }: RunUnderWay, run: RunMetrics): string {
  const { "membership.time": time = null, "dissemination.undelivered": missed, "bytes.total": bytes } = run.metrics;
  const median = isCensored(run, "dissemination.t99.p50") ? null : (run.metrics["dissemination.t99.p50"] ?? null);
  const known = `membership ${time === null ? "never complete" : `in ${formatMetric(time, "ns")}`}`;
  const figures = [
    ...(scenario.cluster.descriptors ? [known] : []),
    ...formatInterim({ median, bytes: bytes ?? 0 }),
    ...(missed ? [`${formatMetric(missed, "count")} deliveries missed`] : []),
  ];
  return `${label}: ${figures.join(", ")}`;
}

function formatInterim({ median, bytes }: Interim): string[] {
  return [...(median === null ? [] : [`median ${formatMetric(median, "ns")}`]), `${formatMetric(bytes, "B")} sent`];
}
