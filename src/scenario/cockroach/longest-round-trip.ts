import type { Duration } from "../../kernel/time.ts";
import type { Scenario } from "../scenario.ts";

/** Between two of these sites, or within one. */
export function longestRoundTrip(
  { latency, sites }: Scenario["network"],
  among: readonly number[],
): { readonly time: Duration; readonly from: number; readonly to: number } {
  const used = new Set(among);
  let longest = { time: 0, from: 0, to: 0 };
  for (const from of used) {
    for (const to of used) {
      const time = (latency[from * sites.length + to] ?? 0) + (latency[to * sites.length + from] ?? 0);
      if (time > longest.time) longest = { time, from, to };
    }
  }
  return longest;
}
