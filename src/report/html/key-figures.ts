import type { MetricName } from "../../scenario/metrics/catalog.ts";
import { isApplicable } from "../../scenario/metrics/meaning.ts";
import { hasOverlay } from "../../scenario/protocol/settings.ts";
import { crossSiteMetric, doubtAbout, formatMonthlyBill } from "../cross-site.ts";
import { absentMetric } from "../format.ts";
import { crossSiteRate } from "../run/bill.ts";
import { formatTypical } from "../run/key-metrics.ts";
import type { Report } from "../run/report.ts";
import { formatWindow } from "../run/rows.ts";
import { html, type Markup } from "./markup.ts";

/** A key metric. `bound` is the lower bound for any protocol. */
const figures: readonly {
  readonly title: string;
  readonly metric: MetricName;
  readonly note?: string;
  readonly bound?: { readonly metric: MetricName; readonly words: string };
}[] = [
  { title: "Membership complete", metric: "membership.time" },
  { title: "Connections settled", metric: "settled.time" },
  {
    title: "99 % of nodes reached",
    metric: "dissemination.t99.p50",
    bound: { metric: "bound.time", words: "shortest possible" },
  },
  { title: "Cold start", metric: "coldStart.bytesPerNode", note: "payload per node" },
  { title: "Steady traffic", metric: "steady.bytesPerSecondPerNode", note: "payload per node" },
  { title: "Whole run", metric: "bytes.total", bound: { metric: "bound.bytes", words: "payload; fewest possible" } },
];

/** The most important metrics in a row, with what is possible at best; of several seeds the medians. */
export function keyFigures(report: Report): Markup {
  const shown = figures.flatMap(({ title, metric, note, bound }) => {
    const value = formatTypical(report, metric);
    if (value === absentMetric("") || !isApplicable(metric, report.scenario)) return [];
    const best = bound === undefined ? "" : `${bound.words} ${formatTypical(report, bound.metric)}`;
    const isProvisional = metric.startsWith("steady.") && report.runs.some((run) => run.measurements.bytes.unsteady);
    const heading =
      (isProvisional ? "Traffic, not steady" : null) ??
      (metric === "bytes.total" ? formatWindow(report.scenario) : null) ??
      (metric === "settled.time" && !hasOverlay(report.scenario.protocol) ? "Views settled" : title);
    return html`<div><dt>${heading}</dt><dd><strong>${value}</strong> ${note ?? best}</dd></div>\n`;
  });
  return html`<dl class="figures">${shown}${billFigure(report)}</dl>`;
}

function billFigure(report: Report): Markup {
  const rate = crossSiteRate(report);
  if (rate === null) return html``;
  const bill = formatMonthlyBill(rate, report.scenario) + doubtAbout(report.runs);
  return html`<div><dt>Across sites, on the wire</dt><dd><strong>${formatTypical(report, crossSiteMetric)}</strong> ${bill}</dd></div>\n`;
}
