import type { SweepData, SweepPoint } from "../html/sweep-data.ts";
import { make, selectMenu } from "./dom.ts";

/** The settings of a sweep's chart. */
export interface PlaneChoice {
  /** Indices of metrics. */
  readonly x: number;
  readonly y: number;
  /** Index of the axis that colours stand for. */
  readonly colour: number;
  /** Whether there is a Pareto front, which requires that lower is better on both axes. */
  readonly hasFront: boolean;
  isShown(point: SweepPoint): boolean;
}

export function planeControls(data: SweepData) {
  const ofMetrics = (chosen: number) =>
    data.metrics.map((metric, value) => make("option", { value, selected: value === chosen }, metric.label));
  const [x, y] = [selectMenu("horizontal", ofMetrics(data.x)), selectMenu("vertical", ofMetrics(data.y))];
  const varied = data.axes.flatMap((axis, index) => (axis.levels.length > 1 ? [{ ...axis, index }] : []));
  const ofAxes = varied.map(({ name, index }) => make("option", { value: index }, `colours: ${name}`));
  const colour = selectMenu("colour by", ofAxes);
  const filters = varied.map(({ name, levels, index }) => ({
    axis: index,
    select: selectMenu(`only ${name}`, [
      make("option", { value: "" }, `${name}: all`),
      ...levels.map((level, value) => make("option", { value }, `${name}: ${level}`)),
    ]),
  }));
  const front = make("input", { type: "checkbox", checked: true });
  const only = Object.fromEntries(filters.map(({ axis, select }) => [`axis${axis + 1}`, select]));
  return {
    /** By their names in the address. */
    fields: { x, y, colour, front, ...only },
    element: make(
      "div",
      { class: "controls", role: "group", "aria-label": "chart options" },
      y,
      "against",
      x,
      colour,
      ...filters.map(({ select }) => select),
      make("label", {}, front, "Pareto front"),
    ),
    choice: (): PlaneChoice => ({
      x: Number(x.value),
      y: Number(y.value),
      colour: Number(colour.value),
      hasFront: front.checked && [x, y].every(({ value }) => data.metrics[Number(value)]?.isBetterLow === true),
      isShown: ({ levels }) =>
        filters.every(({ axis, select }) => select.value === "" || levels[axis] === Number(select.value)),
    }),
  };
}
