import { meanOrNull } from "../../kernel/sum.ts";
import { crossSiteMetric, doubtAbout, formatBill, spansSites } from "../cross-site.ts";
import { formatRelative } from "./change-words.ts";
import type { SideBySide } from "./sides.ts";

/** A line for each side with its traffic between sites, as the mean over the common seeds, and its change. */
export function billLines({ sides }: SideBySide): string[] {
  if (!sides.some(({ report }) => spansSites(report.scenario))) return [];
  const rates = sides.map(({ runs }) => meanOrNull(runs.flatMap(({ metrics }) => metrics[crossSiteMetric] ?? [])));
  const [first] = rates;
  return sides.flatMap(({ name, runs, report }, index) => {
    const rate = rates[index] ?? null;
    if (rate === null) return [];
    const change = formatRelative({ relative: first ? rate / first - 1 : null });
    return `across sites, ${name}${change && ` (${change})`}: ${formatBill(rate, report.scenario)}${doubtAbout(runs)}`;
  });
}
