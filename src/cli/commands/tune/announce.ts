import { countOf } from "../../../report/format.ts";
import { visibleText } from "../../../report/safe-text.ts";
import { hanging } from "../../../report/text-layout.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import type { Study } from "../../../scenario/sweep/study.ts";
import type { Executor } from "../../../studies/sweep/plan/executor.ts";
import type { TuningPlan } from "../../../studies/tune/plan/plan.ts";
import { formatAim } from "../../../studies/tune/report/words.ts";
import { formatRuns } from "../sweep/announce.ts";

/** A sweep of one point, by which the time of all candidates is estimated. */
export function presentStudy(scenario: Scenario): Study {
  const sweep = { axes: [], points: [[]], metrics: null };
  return { scenario, sweep, settingsAt: () => [], scenarioAt: () => scenario, expectingAt: () => scenario };
}

/** What varies, the seeds, and about how long the search takes. */
export async function announceTuning(
  { scenario, space, objectives, seeds, budget }: TuningPlan,
  executor: Executor,
  width: number,
): Promise<string> {
  const estimate = await executor.estimate([0]);
  const rows = [
    ...space.axes.map(
      ({ path, values, presentValue }) =>
        [path, `${listed(values)}${presentValue === null ? "" : ` (now ${presentValue})`}`] as const,
    ),
    ["seeds", `${countOf(seeds.search.length, "seed")} to search, and ${seeds.confirmation.length} others to confirm`],
    ["to do", `at most ${formatRuns([0], { seeds: budget, estimate }, executor)}`],
  ] as const;
  const column = Math.max(...rows.map(([name]) => name.length)) + 2;
  const aim = formatAim(objectives.map(({ metric, direction }) => ({ metric: metric.name, direction })));
  const lines = rows.flatMap(([name, text]) => hanging(name.padEnd(column), text, width));
  return visibleText([`${scenario.name}: searching for the ${aim}`, ...lines, ""].join("\n"));
}

const mostListed = 50;

function listed(values: readonly string[]): string {
  if (values.length <= mostListed) return values.join(", ");
  return `${values.slice(0, 5).join(", ")}, …, ${values.at(-1)}: ${countOf(values.length, "value")}`;
}
