import type { Time } from "../../kernel/time.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { meanOf } from "../../scenario/workload/volume.ts";
import { longestDrain } from "../../simulation/drain.ts";
import { kindOfTemplate } from "../measured-keys.ts";

/** An exponential interval exceeds this multiple of its mean once in 22,000 draws. */
const longestDraw = 10;

/**
 * Gives the time by which the workload writes a key again after `since`; -Infinity if it does not, or later than a run
 * can wait.
 */
export function nextWrites(scenario: Scenario): (key: string, since: Time) => Time {
  const limit = scenario.duration + longestDrain(scenario.duration);
  const series = scenario.workload.flatMap((item) => {
    if (!("infos" in item)) return [];
    const { infos, every, burst, jitter, drawn, from } = item;
    return infos
      .filter(({ key }) => !key.includes("{seq}"))
      .flatMap(({ key }) => {
        const { fits } = kindOfTemplate(key, scenario);
        const inBurst =
          burst?.spacing && burst.count > 1 ? [{ fits, mean: burst.spacing, longest: burst.spacing }] : [];
        if (every === null) return inBurst;
        // A key that names its publisher has to wait for that node to be drawn.
        const turns = drawn !== undefined && key.includes("{") ? from.length / drawn : 1;
        const mean = turns * meanOf(every);
        const longest = mean * (typeof every === "number" && turns === 1 ? 1 + jitter : longestDraw);
        return [...inBurst, { fits, mean, longest }];
      });
  });
  return (key, since) =>
    since +
    Math.max(...series.filter(({ fits, mean }) => since + mean < limit && fits(key)).map(({ longest }) => longest));
}
