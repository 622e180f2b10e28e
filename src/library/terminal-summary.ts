import { migratedReport } from "../report/migrations/old-reports.ts";
import type { Report } from "../report/run/report.ts";
import { terminalSummary as summary } from "../report/run/summary/terminal.ts";
import { width as usualWidth } from "../report/text-layout.ts";
import { restoreSettings } from "../runner/files/read-report.ts";

/**
 * The summary that `gossipsim run --verbose` prints, ending with a newline. Text other than tables is wrapped at
 * `width` columns (100 by default).
 *
 * @example
 * process.stdout.write(terminalSummary(await simulateAll(scenario), 80));
 */
export function terminalSummary(report: Report, width: number = usualWidth): string {
  // The report may be a report.json that the program has parsed.
  const migrated = migratedReport(report);
  const scenario = structuredClone(migrated.scenario);
  restoreSettings(scenario);
  return summary({ ...migrated, scenario }, width);
}
