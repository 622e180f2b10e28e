import { marginOfError } from "../../../measure/stats/statistics.ts";

/**
 * Half the width of the 99.5 % confidence interval of a sample's mean; infinite for fewer than two values. Only the
 * worse side fails a check, so four metrics together raise a false alarm in at most 1 % of the checks (Bonferroni).
 */
export function marginOfMean(sample: readonly number[]): number {
  return marginOfError(sample, studentT);
}

/** The 99.75 % quantile of Student's t: from a table, and beyond it by the Cornish-Fisher expansion. */
export function studentT(freedom: number): number {
  return table[freedom - 1] ?? 2.80703 + (6.2312 + (12.851 + 19.73 / freedom) / freedom) / freedom;
}

const table = [127.321, 14.089, 7.453, 5.598, 4.773, 4.317, 4.029, 3.833, 3.69, 3.581];
