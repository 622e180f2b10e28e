import { crossSiteMetric, doubtAbout, formatBill, spansSites } from "../cross-site.ts";
import { typicalOf } from "./key-metrics.ts";
import type { Report } from "./report.ts";

/** Wire bytes per second between sites, in the median seed. Null with one site, or without a steady rate. */
export function crossSiteRate(report: Report): number | null {
  return spansSites(report.scenario) ? typicalOf(report, crossSiteMetric).value : null;
}

/** The summary's row on traffic between sites, if there is any to report. */
export function billRows(report: Report): (readonly [label: string, text: string])[] {
  const rate = crossSiteRate(report);
  const doubt = doubtAbout(report.runs);
  return rate === null ? [] : [["across sites", formatBill(rate, report.scenario) + doubt]];
}
