import { assertDefined } from "../../../kernel/assert.ts";
import { levelName } from "../../../report/compare/sides.ts";
import { andList } from "../../../report/format.ts";
import type { PointLevels } from "../../../scenario/sweep/sweep.ts";
import { axisTitle } from "./axis-words.ts";
import { isEnvironment, variedAxes } from "./grid.ts";
import { formatLevel } from "./level-words.ts";
import type { SweepResult } from "./sweep.ts";

/** By axis; null leaves an axis out. */
type SomeLevels = readonly (number | null)[];

/** `name` tells a point from its alternatives, `fullName` from all points, and `title` heads its line in a table. */
export function pointNames(sweep: SweepResult, levels: PointLevels) {
  const [choice = "", environment = ""] = [false, true].map((wanted) =>
    nameOf(
      sweep,
      sweep.axes.map((axis, index) => (isEnvironment(axis) === wanted ? (levels[index] ?? 0) : null)),
    ),
  );
  return {
    name: choice || environment,
    fullName: choice && environment ? `${choice} (${environment})` : choice || environment,
    title: levelNames(sweep, levels)
      .map(({ title }) => title)
      .join(" · "),
  };
}

/** `tree · packet loss 5 %`. */
export function nameOf(sweep: SweepResult, levels: SomeLevels): string {
  return levelNames(sweep, levels)
    .map(({ name }) => name)
    .join(" · ");
}

/** `packet loss 1 %, 2 % and 5 %`: only the first names the fields. */
export function listLevels(sweep: SweepResult, [first = [], ...others]: readonly SomeLevels[]): string {
  const titles = others.map((levels) => levelNames(sweep, levels).map(({ title }) => title));
  return andList([nameOf(sweep, first), ...titles.map((parts) => parts.join(" · "))]);
}

function levelNames({ axes }: SweepResult, levels: SomeLevels) {
  return variedAxes(axes).flatMap((index) => {
    const axis = assertDefined(axes[index]);
    const level = axis.levels[levels[index] ?? -1];
    return level === undefined ? [] : levelName(axisTitle(axis), formatLevel(level.label));
  });
}
