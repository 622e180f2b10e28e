import type { Tally } from "../../../report/run/verdicts/tally.ts";

/** Up to five finalists are tried, and together they keep 95 % (Bonferroni). */
const risk = 0.01;

/**
 * The lower limit of the share at 99 % confidence, one-sided and exact (Clopper and Pearson 1934). Rounded, since
 * logarithms differ between machines.
 */
export function leastShare({ within, count }: Tally): number {
  let [low, high] = [0, 1];
  for (let step = 0; step < 40; step++) {
    const share = (low + high) / 2;
    if (chanceOfAtMost(count - within, count, share) < risk) low = share;
    else high = share;
  }
  return Number(low.toFixed(9));
}

/** So many versions, all in time, show a share below 1. */
export function versionsToShow(share: number): number {
  return Math.ceil(Math.log(risk) / Math.log(share));
}

/** That at most `late` of `count` are late, if each is in time with the probability `share`. */
function chanceOfAtMost(late: number, count: number, share: number): number {
  const odds = Math.log((1 - share) / share);
  let logTerm = count * Math.log(share);
  let sum = 0;
  for (let k = 0; k <= late; k++) {
    sum += Math.exp(logTerm);
    logTerm += Math.log((count - k) / (k + 1)) + odds;
  }
  return sum;
}
