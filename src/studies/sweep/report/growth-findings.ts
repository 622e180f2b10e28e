import { assertDefined } from "../../../kernel/assert.ts";
import { countOf, describeMetric } from "../../../report/format.ts";
import { metricNamed } from "../../../report/run/record.ts";
import { usualThreshold } from "../../../report/scorecard/rule.ts";
import type { MetricName } from "../../../scenario/metrics/catalog.ts";
import type { SweepAnalysis } from "./analysis.ts";
import type { Growth } from "./growth.ts";
import { formatExponent } from "./power-law.ts";
import type { Trend } from "./trend.ts";
import { formatPoint } from "./words.ts";

type Fitted = Growth & { readonly trend: Trend };

/** Describes growth along an axis. If it depends on the other axes, gives the slowest and the fastest. */
export function growthAlong({ sweep, growths }: SweepAnalysis, axis: number, name: MetricName): string[] {
  const steepness = ({ law, trend }: Fitted) => law?.exponent ?? trend.direction;
  const all = growths
    .filter((growth): growth is Fitted => growth.trend !== null && growth.axis === axis && growth.metric === name)
    .sort((a, b) => steepness(a) - steepness(b));
  const [least, most] = [all[0], all.at(-1)];
  if (least === undefined || most === undefined) return [];
  const variable = assertDefined(sweep.axes[axis]).name;
  const where = ({ points }: Fitted) => formatPoint(sweep, assertDefined(sweep.points[assertDefined(points[0])]), axis);
  const first = `As ${variable} increases, ${name} ${formatGrowth(least)}${where(least) === "" ? "" : ` at ${where(least)}`}`;
  if (all.length === 1) return [first];
  if (all.every(({ trend }) => trend.shape === "unclear"))
    return [
      `${name} does not clearly grow or fall with ${variable} in any of ${all.length} combinations of the other axes`,
    ];
  const isOneShape = all.every(({ trend }) => trend.shape === least.trend.shape);
  if (isOneShape && Math.round(10 * steepness(least)) === Math.round(10 * steepness(most))) {
    const others = all.length === 2 ? `at ${where(most)}` : `in all ${all.length} combinations of the other axes`;
    return [`${first}, with a similar trend ${others}`];
  }
  const between = all.length === 2 ? "" : `; ${countOf(all.length - 2, "more combination")} in between`;
  return [`${first}; it ${formatGrowth(most)} at ${where(most)}${between}`];
}

function formatGrowth({ metric, law, trend }: Fitted): string {
  const { shape, alternative, direction, means, perDoubling } = trend;
  const format = (value: number) => describeMetric(metricNamed(metric), value);
  const verb = direction === 0 ? "goes up and down" : direction > 0 ? "grows" : "falls";
  const values = means.map(format);
  const span = `from ${values[0]} to ${values.at(-1)}`;
  const exponent = `exponent ${formatExponent(law?.exponent ?? 0)}`;
  const rival = alternative === "power" ? `a power law with ${exponent}` : "a logarithm";
  const doubt = alternative === null ? "" : `; ${rival} fits too`;
  // Every law fits so small a change.
  if (shape === "constant" || (shape !== "unclear" && Math.max(...means) <= (1 + usualThreshold) * Math.min(...means)))
    return new Set(means).size === 1 ? "does not change" : `stays nearly constant (${endsOf(values)})`;
  if (shape === "unclear") return `does not clearly grow or fall (${endsOf(values)})`;
  if (shape === "logarithmic") return `${verb} logarithmically (${format(Math.abs(perDoubling))} per doubling${doubt})`;
  if (shape === "linear") return `${verb} linearly ${span}`;
  if (shape === "power" && law !== null)
    return `${verb} ${span} (power law, ${exponent} ± ${formatExponent(law.interval[1] - law.exponent)}${doubt})`;
  return `${verb} (${endsOf(values)})`;
}

function endsOf(items: readonly string[]): string {
  return items.length <= 5 ? items.join(", ") : `${items[0]} … ${items.at(-1)}`;
}
