import { formatPercent } from "../../../kernel/units.ts";
import { countOf } from "../../../kernel/words.ts";
import { describeMetric, formatMetric } from "../../../report/format.ts";
import { rowLabel } from "../../../report/scorecard/rows.ts";
import type { ComparedMetric, TuningResult } from "./result.ts";

/** `lowest start-up against lowest wire bytes`. */
export function formatAim(
  objectives: readonly Pick<TuningResult["objectives"][number], "metric" | "direction">[],
): string {
  const aims = objectives.map(
    ({ metric, direction }) => `${direction === "minimize" ? "lowest" : "highest"} ${rowLabel(metric)}`,
  );
  return aims.join(" against ");
}

export function formatComparedMean(metric: ComparedMetric | undefined): string {
  if (metric === undefined) return "–";
  const words = describeMetric(metric, metric.mean, metric.censored);
  return metric.missing === 0 ? words : `${words === "–" ? "no value" : words} in ${countOf(metric.missing, "seed")}`;
}

/** `−31.2 % (−33 % to −29.4 %)`; empty without a change. */
export function formatInterval({ change, unit }: ComparedMetric): string {
  if (change === null) return "";
  const { mean, interval, relative, relativeInterval } = change;
  const write = (value: number) => {
    const size =
      relative === null ? formatMetric(Math.abs(value), unit) : formatPercent(Math.round(Math.abs(value) * 1e4) / 1e4);
    return `${value < 0 ? "−" : "+"}${size}`;
  };
  if (mean === 0 && interval?.[0] === 0) return "the same";
  const ends = relative === null ? interval : relativeInterval;
  return `${write(relative ?? mean)}${ends === null ? "" : ` (${write(ends[0])} to ${write(ends[1])})`}`;
}

/** `gossipNodes` for `protocol.gossipNodes`. */
export function shortPath(path: string): string {
  return path.replace(/^protocol\.(?:options\.)?/, "");
}

/** `gossipNodes=2, retransmitMult=5`. */
export function formatChanges(settings: readonly string[]): string {
  return settings.length === 0 ? "the present settings" : settings.map(shortPath).join(", ");
}

export const notSteady = "the rate is not steady, so it proves no gain; use a longer `duration`";
