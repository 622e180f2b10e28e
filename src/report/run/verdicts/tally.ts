import { formatCount } from "../../../kernel/units.ts";
import type { ExpectedValue } from "../../../measure/measurements.ts";
import { countOf } from "../../format.ts";

/** How many versions were in time, of how many. */
export interface Tally {
  readonly within: number;
  readonly count: number;
}

/** The sum over runs, from their values for an expectation with a `share`. */
export function tallyOf(values: readonly ExpectedValue[]): Tally {
  let [within, count] = [0, 0];
  for (const found of values) {
    if (found.value === null || found.count === undefined) continue;
    within += Math.round(found.value * found.count);
    count += found.count;
  }
  return { within, count };
}

/** `2,999 of 3,000 versions (99.96 %)`. */
export function formatTally({ within, count }: Tally): string {
  return `${formatCount(within)} of ${countOf(count, "update")} (${percentDown(within / count)})`;
}

/** Rounded down, to as many digits as tell it from 100 %: a share below a limit must not read as the limit. */
export function percentDown(share: number): string {
  let scale = 100;
  while (share < 1 && (1 - share) * 100 * scale < 1) scale *= 10;
  return `${Math.floor(share * 100 * scale + 1e-7) / scale} %`;
}
