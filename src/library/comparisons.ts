import { fileURLToPath } from "node:url";
import { readTextFile, sizeLimit } from "../node/files/read-file.ts";
import { BaselineError, parseBaseline } from "../report/check/baseline.ts";
import { type Comparison, compareRecords } from "../report/compare/comparison.ts";
import { comparisonLines } from "../report/compare/comparison-text.ts";
import { formatDeliveredLess } from "../report/compare/delivery-gap.ts";
import { migratedReport } from "../report/migrations/old-reports.ts";
import { recordOf } from "../report/run/record.ts";
import type { Report } from "../report/run/report.ts";
import {
  type GivenTolerances,
  givenTolerances,
  type PublicComparison,
  publicComparison,
} from "./deprecated/results.ts";

/**
 * Compares two reports seed by seed: which metrics changed, by how much, and whether for the better.
 *
 * @throws RangeError when the two have no seed in common.
 * @example
 * const comparison = compareReports(await simulateAll(before), await simulateAll(after));
 */
export function compareReports(before: Report, after: Report): PublicComparison {
  const comparison = compareRecords(recordOf(migratedReport(before)), recordOf(migratedReport(after)));
  if (comparison.seeds.length > 0) return publicComparison(comparison);
  throw new RangeError("compareReports: the two reports have no seed in common");
}

/**
 * Compares a report with the baseline that `gossipsim check --update` recorded in `file`, as `gossipsim check` does.
 *
 * @throws BaselineError in one line when the file is missing, damaged, of a newer version or of other seeds.
 * @example
 * const comparison = compareWithBaseline(await simulateAll(scenario), "reports/baselines/my.yaml");
 */
export function compareWithBaseline(
  report: Report,
  file: string | URL,
  tolerances: GivenTolerances = report.scenario.tolerances,
): PublicComparison {
  try {
    const baseline = parseBaseline(textOf(file));
    const [recorded, found] = [baseline.runs, report.runs].map((runs) => runs.map(({ seed }) => seed).join(", "));
    if (recorded !== found) throw new BaselineError(`recorded with the seeds ${recorded}, but the report has ${found}`);
    return publicComparison(compareRecords(baseline, recordOf(migratedReport(report)), givenTolerances(tolerances)));
  } catch (error) {
    if (!(error instanceof BaselineError)) throw error;
    throw new BaselineError(`${file}: ${error.message}`, error.isReplaceable);
  }
}

/**
 * The differences in a few lines, for the message of an assertion; empty when there are none.
 *
 * @example
 * console.log(comparisonInWords(compareReports(before, after)));
 */
export function comparisonInWords(comparison: Comparison): string {
  const { verdict, shortfall } = comparison;
  if (verdict === "same") return "";
  return [...(shortfall === null ? [] : [formatDeliveredLess(shortfall)]), ...comparisonLines(comparison, null)].join(
    "\n",
  );
}

function textOf(file: string | URL): string {
  try {
    return readTextFile(typeof file === "string" ? file : fileURLToPath(file), sizeLimit.baseline);
  } catch (error) {
    throw new BaselineError((error as Error).message);
  }
}
