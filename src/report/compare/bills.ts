import { meanOrNull } from "../../kernel/sum.ts";
import { crossSiteMetric, doubtAbout, formatBill, spansSites } from "../cross-site.ts";
import type { SideBySide } from "./sides.ts";

/** A line for each side with its traffic between sites, as the mean over the common seeds. */
export function billLines({ sides }: SideBySide): string[] {
  if (!sides.some(({ report }) => spansSites(report.scenario))) return [];
  return sides.flatMap(({ name, runs, report }) => {
    const rate = meanOrNull(runs.flatMap(({ metrics }) => metrics[crossSiteMetric] ?? []));
    const doubt = doubtAbout(runs);
    return rate === null ? [] : [`across sites, ${name}: ${formatBill(rate, report.scenario)}${doubt}`];
  });
}
