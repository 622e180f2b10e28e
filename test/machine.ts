import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { expect } from "vitest";
import { isRelease } from "./tier.ts";

/** Whether to skip a test that needs this program. Never in CI, where a missing program must fail the test. */
export function lacksTool(name: string): boolean {
  const folders = (process.env.PATH ?? "").split(delimiter);
  return !process.env.CI && !folders.some((folder) => existsSync(join(folder, name)));
}

/**
 * Returns the outcome of `work`, which must take less processor time than the limit. Seconds depend on the machine, so
 * only the release checks enforce them. Work that is too slow gets two more attempts: a pause of the shared process,
 * as for collecting the garbage of other tests, hits one attempt, whereas slow code is slow in all. The outcome is
 * that of the first attempt, so that timing the work again cannot hide a wrong result.
 */
export async function withinTimeLimit<T>(seconds: number, work: () => T | Promise<T>): Promise<T> {
  const times: number[] = [];
  let first: Promise<T> | undefined;
  while (times.length < 3) {
    const start = process.cpuUsage();
    const outcome = Promise.try(work);
    first ??= outcome;
    await Promise.allSettled([outcome]);
    const used = process.cpuUsage(start).user / 1e6;
    if (!isRelease || used < seconds) return first;
    times.push(used);
  }
  return expect.fail(`the limit is ${seconds} s of processor time, and the attempts took ${times.join(", ")} s`);
}
