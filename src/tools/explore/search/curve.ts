import type { Picture } from "../../../report/charts/picture.ts";
import { colours } from "../../../report/charts/style.ts";
import type { ExplorationResult } from "./found.ts";
import { formatGoal } from "./text.ts";

/** The chart of a search: the worst value so far, and the number of different situations seen. */
export function explorationPicture({ name, goal, runs }: ExplorationResult): Picture {
  const quantity = goal.kind === "metric" ? goal.metric.unit : "ratio";
  const pointOf = (badness: number, index: number) => ({
    x: index + 1,
    y: Number.isFinite(badness) ? Math.abs(badness) : Number.NaN,
  });
  const each = runs.map(({ badness }, index) => pointOf(badness, index));
  let worst = Number.NEGATIVE_INFINITY;
  const best = runs.map(({ badness }, index) => {
    if (Number.isFinite(badness)) worst = Math.max(worst, badness);
    return pointOf(worst, index);
  });
  const seen = runs.map(({ situations }, index) => ({ x: index + 1, y: situations }));
  const x = { title: "run", quantity: "count" } as const;
  const title = goal.kind === "metric" ? goal.metric.name : "ratio to the nearest limit";
  return {
    file: "search",
    title: `the search for the worst run of ${name}`,
    heading: `${name}: ${formatGoal(goal)}`,
    notes: [],
    panels: [
      {
        title: "worst so far",
        x,
        y: { title, quantity },
        curves: [
          { label: "each run", kind: "dots", radius: 3, look: { colour: colours.one }, points: each },
          { label: "worst so far", kind: "steps", look: { colour: colours.second }, points: best },
        ],
      },
      {
        title: "coverage: patterns of node and connection events seen so far",
        x,
        y: { title: "patterns", quantity: "count" },
        curves: [{ label: "coverage", kind: "steps", look: { colour: colours.first }, points: seen }],
      },
    ],
  };
}
