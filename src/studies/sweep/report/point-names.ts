import { assertDefined } from "../../../kernel/assert.ts";
import { levelName } from "../../../report/compare/sides.ts";
import type { PointLevels } from "../../../scenario/sweep/sweep.ts";
import { axisTitle } from "./axis-words.ts";
import { levelAt, variedAxes } from "./grid.ts";
import { formatLevel } from "./level-words.ts";
import type { SweepResult } from "./sweep.ts";

/** What sentences and tables call a point. */
export function pointNames({ axes }: SweepResult, levels: PointLevels): { name: string; title: string } {
  const all = variedAxes(axes).map((axis) =>
    levelName(axisTitle(assertDefined(axes[axis])), formatLevel(levelAt(axes, levels, axis).label)),
  );
  const title = all.map((one) => one.title).join(" · ");
  return { name: all.length === 1 ? assertDefined(all[0]).name : title, title };
}
