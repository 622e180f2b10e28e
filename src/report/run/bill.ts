import { crossSiteMetric, doubtAbout, formatBill, spansSites } from "../cross-site.ts";
import type { Report } from "./report.ts";

/** Wire bytes per second between sites, in the median seed. Null with one site, or without a steady rate. */
export function crossSiteRate({ scenario, runs, replications }: Report): number | null {
  if (!spansSites(scenario)) return null;
  if (runs.length === 1) return runs[0]?.metrics[crossSiteMetric] ?? null;
  return replications.find(({ name }) => name === crossSiteMetric)?.over?.median ?? null;
}

/** The summary's row on traffic between sites, if there is any to report. */
export function billRows(report: Report): (readonly [label: string, text: string])[] {
  const rate = crossSiteRate(report);
  const doubt = doubtAbout(report.runs);
  return rate === null ? [] : [["across sites", formatBill(rate, report.scenario) + doubt]];
}
