import { isExpectationField } from "./expect/schema.ts";
import { isDistribution, metricByName } from "./metrics/catalog.ts";
import { isUnderOwnMetrics } from "./metrics/own-metrics.ts";
import { metricNameOf } from "./metrics/row-labels.ts";
import { nameIn } from "./metrics/written-labels.ts";
import { type Written, writtenAt } from "./written.ts";

/**
 * The steps of the path of a `--set`. Names of metrics, and of fields that are swept, have dots in them and are one
 * step all the same.
 */
export function overridePath(text: string, scenario?: Written): string[] {
  const [, sweep, swept] = /^(sweep(?:\.together\.\d+)?)\.(.+)$/.exec(text) ?? [];
  if (sweep !== undefined && swept !== undefined) {
    const isOwn = sweep === "sweep" && /^(?:together|sample|metrics)\b/.test(swept);
    return [...sweep.split("."), ...(isOwn ? swept.split(".") : [swept])];
  }
  if (text.startsWith("charts.")) return ["charts", ...chartsPath(text.slice("charts.".length))];
  const [, varied] = /^explore\.vary\.(.+)$/.exec(text) ?? [];
  if (varied !== undefined) return ["explore", "vary", varied];
  if (text.startsWith("tune.")) return ["tune", text.slice("tune.".length)];
  const [, parent, rest] = /^(expect|baseline\.tolerance)\.(.+)$/.exec(text) ?? [];
  if (parent === undefined || rest === undefined) return text.split(".");
  if (parent !== "expect") return [...parent.split("."), nameIn(parent, rest)];
  const steps = rest.split(".");
  if (isUnderOwnMetrics(rest)) return [parent, ...steps];
  const length = metricLength(steps, scenario);
  const name = nameIn(parent, steps.slice(0, length).join("."));
  return [parent, ...(isUnderOwnMetrics(name) ? name.split(".") : [name]), ...steps.slice(length)];
}

/** Figures are named after metrics, and series after levels such as `0.5 %`. */
function chartsPath(text: string): string[] {
  const [first = "", ...rest] = text.split(".");
  if (rest.length === 0 || !["figures", "titles", "labels", "colours"].includes(first)) return [first, ...rest];
  const isField = (step: string) => /^(?:title|x|y|width|height|labels|colou?rs|order|hide)$/.test(step);
  const field = rest.findIndex((step, index) => index > (rest[0] === "gauge" ? 1 : 0) && isField(step));
  if (first !== "figures" || field < 0) return [first, nameIn(`charts.${first}`, rest.join("."))];
  return [first, nameIn("charts.figures", rest.slice(0, field).join(".")), ...chartsPath(rest.slice(field).join("."))];
}

/** How many of the steps after `expect` name the metric, or were meant to. */
function metricLength(steps: readonly string[], scenario?: Written): number {
  const isMetric = (name: string) => metricByName.has(name) || isDistribution(name) || metricNameOf(name) !== name;
  const isField = (step = "") => isExpectationField(step) || /^\d+$/.test(step);
  const nameOf = (count: number) => steps.slice(0, count).join(".");
  const known = steps.map((_, index) => index + 1).filter((count) => isMetric(nameOf(count)));
  // `dissemination.t99.1` is an item of a list if the scenario has that item, and otherwise the time to 99.1 %.
  if (steps.length > 2 && isDistribution(nameOf(2)) && isDistribution(nameOf(3))) {
    if (scenario && writtenAt(scenario, ["expect", nameOf(2), Number(steps[2])])) return 2;
    known.shift();
  }
  // `dissemination.t99.max` is the `max` of what is expected of `dissemination.t99`: a field follows the name where it
  // can.
  const beforeField = known.findLast((count) => isField(steps[count]));
  if (beforeField !== undefined) return beforeField;
  if (known.includes(steps.length)) return steps.length;
  return isField(steps.at(-1)) ? Math.max(1, steps.length - 1) : (known.at(-1) ?? steps.length);
}
