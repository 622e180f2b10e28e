import { roundUp, second } from "../../kernel/time.ts";
import { exactDuration, formatDuration } from "../../kernel/units.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { SeededRun } from "./rule.ts";

export type SetUp = Pick<Scenario, "warmup" | "oldDefaults">;

/** One sentence where the runs answer another question than the one that was probably meant; otherwise null. */
export function formatSetUp(
  sides: readonly { readonly scenario: SetUp; readonly runs: readonly SeededRun[] }[],
): string | null {
  const runsWhere = (holds: (scenario: SetUp) => unknown) =>
    sides.flatMap(({ scenario, runs }) => (holds(scenario) ? runs : []));
  const timed = endOfTimedStartUp(runsWhere(({ oldDefaults }) => oldDefaults?.includes("warmup")));
  const seeds = runsWhere(({ oldDefaults }) => oldDefaults?.includes("cluster.overlay.seed")).map(({ seed }) => seed);
  const flaws = [
    timed > 0 && [`updates were timed during start-up (until ${formatDuration(timed)})`, "adds a warm-up"],
    new Set(seeds).size > 1 && ["all seeds share one random graph", "draws a graph for each seed"],
  ].filter((flaw) => flaw !== false);
  const [found = "", remedy] = [0, 1].map((part) => flaws.map((flaw) => flaw[part]).join(" and "));
  if (found !== "") return `${found.charAt(0).toUpperCase()}${found.slice(1)}; \`version: 2\` ${remedy}.`;
  const runs = runsWhere(({ warmup }) => warmup);
  const overrun = endOfTimedStartUp(runs);
  if (overrun === 0) return null;
  const late = runs.filter((run) => endOfTimedStartUp([run]) > 0).length;
  const subject = late < runs.length ? `In ${late} of ${runs.length} runs, start-up` : "Start-up";
  const enough = exactDuration(roundUp(overrun, second));
  return `${subject} lasted until ${formatDuration(overrun)}, past the first timed update; set \`warmup: ${enough}\`, and no earlier \`at\`.`;
}

/** The latest end of a start-up during which updates were timed; 0 if there was none. */
export function endOfTimedStartUp(runs: readonly Pick<SeededRun, "metrics">[]): number {
  return runs.reduce((last, { metrics }) => Math.max(last, metrics["warmup.needs"] ?? 0), 0);
}
