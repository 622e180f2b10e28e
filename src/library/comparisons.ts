import { fileURLToPath } from "node:url";
import { readTextFile, sizeLimit } from "../node/files/read-file.ts";
import { type Baseline, BaselineError, parseBaseline } from "../report/check/baseline.ts";
import {
  type BaselineComparison,
  compareToBaseline,
  formatSeedList,
  misfitOf,
  seedsToCheck,
} from "../report/check/baseline-comparison.ts";
import { comparisonDetails } from "../report/check/details.ts";
import { sectionDigests } from "../report/check/inputs.ts";
import { comparedLines } from "../report/check/text.ts";
import { formatGateWith } from "../report/check/threshold/text.ts";
import { compareRecords } from "../report/compare/comparison.ts";
import { comparisonLines } from "../report/compare/comparison-text.ts";
import { formatDeliveryGap } from "../report/compare/delivery-gap.ts";
import { migratedReport } from "../report/migrations/old-reports.ts";
import { packageVersion } from "../report/package-folder.ts";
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
 * The verdict is `changed` where `check` fails on the baseline, or the application had unhandled errors. `tolerances`
 * replaces the scenario's `baseline` section.
 *
 * @example
 * const baseline = "reports/baselines/gate.yaml";
 * const report = await simulateAll(loadScenario("scenarios/gate.yaml"), { baseline });
 * const comparison = compareWithBaseline(report, baseline);
 * assert.notEqual(comparison.verdict, "changed", comparisonInWords(comparison));
 *
 * @throws BaselineError in one line when the file is missing, damaged, of a newer version or of other seeds.
 */
export function compareWithBaseline(
  report: Report,
  file: string | URL,
  tolerances?: GivenTolerances,
): PublicComparison {
  const baseline = readBaseline(file);
  const migrated = migratedReport(report);
  const { scenario, runs, verdicts } = migrated;
  const rules = tolerances === undefined ? scenario : { tolerances: givenTolerances(tolerances) };
  const checked = { ...rules, seeds: runs.map(({ seed }) => seed) };
  const misfit = misfitOf(checked, baseline, "the report has");
  if (misfit !== null) throw new BaselineError(`${file}: ${misfit}`);
  const seeds = seedsToCheck(checked, baseline);
  if (seeds.join() !== checked.seeds.join())
    throw new BaselineError(
      `${file}: recorded with the seeds ${formatSeedList(seeds)}; run those with simulateAll(scenario, { baseline: file })`,
    );
  const inputs = { gossipsim: packageVersion(), settings: sectionDigests(scenario) };
  const comparison = compareToBaseline(baseline, { ...recordOf(migrated), inputs }, rules);
  const broken = verdicts.find(({ metric, met }) => metric === "app.errors" && !met);
  return { ...publicComparison(comparison), ...(broken && { verdict: "changed", appError: broken.finding }) };
}

/** Throws a `BaselineError` that names the file. */
export function readBaseline(file: string | URL): Baseline {
  try {
    return parseBaseline(textOf(file));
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
export function comparisonInWords(comparison: BaselineComparison & Pick<PublicComparison, "appError">): string {
  const { verdict, shortfall, gate, appError, changedInputs } = comparison;
  if (verdict === "same") return "";
  return [
    ...(appError === undefined ? [] : [`app.errors: ${appError}`]),
    ...(gate === undefined ? [] : [formatGateWith(gate, shortfall)]),
    ...(shortfall === null || gate !== undefined ? [] : [formatDeliveryGap(shortfall)]),
    ...(changedInputs === undefined ? comparisonLines(comparison, null) : comparedLines(comparisonDetails(comparison))),
  ].join("\n");
}

function textOf(file: string | URL): string {
  try {
    return readTextFile(typeof file === "string" ? file : fileURLToPath(file), sizeLimit.baseline);
  } catch (error) {
    throw new BaselineError((error as Error).message);
  }
}
