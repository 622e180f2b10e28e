import { assertDefined } from "../../../kernel/assert.ts";
import { whyUntimed } from "../../../measure/metrics/expectation-notes.ts";
import { isCensored } from "../../../measure/metrics/metric-values.ts";
import { formatUnsettled, whyUnconverged } from "../../../report/run/causes/causes.ts";
import { faultLines, sentenceOf } from "../../../report/run/faults/fault-lines.ts";
import { formatTypical } from "../../../report/run/key-metrics.ts";
import type { Report } from "../../../report/run/report.ts";
import { wrap } from "../../../report/text-layout.ts";
import { isOf, type MetricName, traitsOf } from "../../../scenario/metrics/catalog.ts";
import { hasOverlay } from "../../../scenario/protocol/settings.ts";

/**
 * Why no single arrival or connection decided a metric in the only run of a report: as a rule, because something never
 * happened.
 */
export function undecidedText(report: Report, metric: MetricName, width: number): string {
  const run = assertDefined(report.runs[0]);
  const value = formatTypical(report, metric);
  const sentences = isCensored(run, metric)
    ? [`${metric} is ${value}: it never finished.`, ...causesFor(report, metric)]
    : run.metrics[metric] === null
      ? [`${metric} has no value in this run.`, ...causesFor(report, metric)]
      : [
          `${metric} is ${value}, and no single arrival or ${hasOverlay(report.scenario.protocol) ? "connection" : "view"} decided it.`,
        ];
  return `${sentences.flatMap((sentence) => wrap(sentence, width)).join("\n")}\n`;
}

function causesFor(report: Report, metric: MetricName): string[] {
  const { scenario } = report;
  const { cases } = traitsOf(metric);
  const { faults, dissemination } = assertDefined(report.runs[0]).measurements;
  if (cases === "membership" && !scenario.cluster.descriptors)
    return ["Nodes publish no descriptors, so there is no membership (`cluster.descriptors`)."];
  if (cases === "arrivals" && dissemination.published === 0) return ["Nothing was published (`workload`)."];
  const unconverged = whyUnconverged(report);
  const causes = [cases === "settling" ? formatUnsettled(report) : null, unconverged].filter((cause) => cause !== null);
  if (!isOf(metric, "recovery", "detection"))
    return causes.length > 0
      ? causes
      : [`No time was measured: ${whyUntimed(dissemination) ?? "nothing was due at another node"}.`];
  if (faults.length === 0) return ["No fault occurred (`faults`)."];
  const needs = isOf(metric, "recovery")
    ? "It counts from the end of a fault (`for`, `restart`) to a recovery within `duration`."
    : "It counts nodes that go down (`crash`, `stop`, `powerOff`) or come back (`restart`), once all peers have noticed.";
  return [needs, ...faultLines(report).map((line) => `Fault ${sentenceOf(line)}.`), ...causes];
}
