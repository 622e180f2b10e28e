import { assertDefined } from "../../kernel/assert.ts";
import { isWide } from "../charts/axis.ts";
import type { Curve, Look, Picture } from "../charts/picture.ts";
import { categoryLooks, colours } from "../charts/style.ts";
import { formatMetric } from "../format.ts";
import type { SweepData, SweepPoint } from "../html/sweep-data.ts";
import { enter, keepInAddress } from "./address.ts";
import { copyableCommand } from "./command-block.ts";
import { factList, make } from "./dom.ts";
import { figureOf, type Picker } from "./figures.ts";
import { type PlaneChoice, planeControls } from "./sweep-controls.ts";
import { frontsOf, type PlanePoint } from "./sweep-fronts.ts";

/** The points of a sweep in a plane of two of its metrics, with their Pareto front. Returns how other charts pick one. */
export function startPlane(root: HTMLElement, data: SweepData): Picker {
  const plane = make("div", { class: "plane" });
  const details = make("div", { class: "inspector" });
  const controls = planeControls(data);
  const points = make(
    "select",
    { "aria-label": "point", class: "points" },
    make("option", { value: "" }, "select a point"),
    ...data.points.map((point, index) => make("option", { value: index + 1 }, nameOf(data, point))),
  );
  root.replaceChildren(controls.element, make("div", { class: "stages" }, plane, make("div", {}, points, details)));

  let drawing = new AbortController();
  const pick = (index: number) => {
    enter(points, String(index + 1));
    const page = data.points[index]?.page;
    // In a tab of its own, so that one can look at several.
    if (page) window.open(page, "_blank", "noopener");
    else details.scrollIntoView({ block: "nearest" });
  };
  const picker: Picker = { highlights: [], describe: (index) => tooltipOf(data, index), pick };
  keepInAddress({ point: points, ...controls.fields }, () => {
    const [choice, selected] = [controls.choice(), Number(points.value) - 1];
    const [shown, point] = [shownPoints(data, choice), data.points[selected]];
    details.replaceChildren(...(point ? detailsOf(data, point) : [make("p", { class: "note" }, howToOpen(data))]));
    drawing.abort();
    drawing = new AbortController();
    const own = { ...picker, highlights: highlightsOf(data, choice, shown, selected) };
    plane.replaceChildren(figureOf(planePicture(data, choice, shown), drawing.signal, { picker: own }));
  });
  return picker;
}

function planePicture(data: SweepData, choice: PlaneChoice, shown: readonly PlanePoint[]): Picture {
  const axisOf = (on: "x" | "y") => {
    const { label = "", unit = "count" } = data.metrics[choice[on]] ?? {};
    const values = shown.map((point) => point[on]);
    const logarithmic = unit !== "share" && isWide(values);
    return {
      title: label,
      quantity: unit,
      logarithmic,
      from: logarithmic ? Math.min(...values) / 1.2 : 0,
      to: unit === "share" ? 1 : 1.05 * Math.max(0, ...values),
    };
  };
  const levels = data.axes[choice.colour]?.levels ?? [""];
  const looks = categoryLooks(levels.length);
  const curves = levels.map((label, level): Curve => {
    const points = shown
      .filter(({ point }) => (point.levels[choice.colour] ?? 0) === level)
      .map((one) => ({ ...one, name: nameOf(data, one.point), ...(one.point.caveat && { caveat: one.point.caveat }) }));
    return { label, points, kind: "dots", radius: 6, look: looks[level] as Look };
  });
  return {
    file: "trade-offs",
    title: "the points",
    heading: "",
    notes: [],
    panels: [{ x: axisOf("x"), y: axisOf("y"), curves }],
  };
}

function shownPoints(data: SweepData, { x, y, isShown }: PlaneChoice): PlanePoint[] {
  return data.points.flatMap((point, index) => {
    const [across, up] = [point.values[x], point.values[y]];
    return isShown(point) && across != null && up != null ? [{ x: across, y: up, index, point }] : [];
  });
}

/** Discs behind the selected point and the points of the Pareto fronts. */
function highlightsOf(data: SweepData, choice: PlaneChoice, shown: readonly PlanePoint[], selected: number): Curve[] {
  const fronts = choice.hasFront ? frontsOf(data, shown, choice) : [];
  const hasNumbers = data.axes.some(({ isTask, isNamed, levels }) => !isTask && !isNamed && levels.length > 1);
  const [kind, look] = [hasNumbers ? "line" : "dots", { colour: "#c4c4c4", dash: [6, 4] }] as const;
  const points = shown.filter(({ index }) => index === selected);
  return [
    { label: "", points, kind: "dots", look: { colour: colours.third }, radius: 15 },
    ...fronts.map((points) => ({ label: "Pareto front", points, kind, look, radius: 11 })),
  ];
}

function settingsOf({ axes }: SweepData, { levels }: SweepPoint): string[] {
  return axes.map(({ name, levels: labels }, axis) => `${name} ${labels[levels[axis] ?? 0] ?? ""}`);
}

const nameOf = (data: SweepData, point: SweepPoint) => settingsOf(data, point).join(" · ");

function tooltipOf(data: SweepData, index: number): string[] {
  const point = assertDefined(data.points[index]);
  return [
    ...settingsOf(data, point),
    ...point.warnings.map((warning) => warning.replace(/:.*/s, "")),
    point.page === null ? `Click for the command that shows seed ${point.seed}` : `Click to open seed ${point.seed}`,
  ];
}

function formatValue({ metrics }: SweepData, { values, censored }: SweepPoint, metric: number): string {
  const value = values[metric];
  return value == null ? "–" : formatMetric(value, metrics[metric]?.unit ?? "count", censored.includes(metric));
}

function howToOpen({ points }: SweepData): string {
  const pages = points.filter(({ page }) => page !== null).length;
  if (pages === 0) return "Click a point to see its settings, its metrics and the command that shows its run.";
  if (pages === points.length) return "Click a point to open its run.";
  return `Click a point to open its run: ${pages} of ${points.length} have a page. The others show the command that creates theirs.`;
}

function runOf({ page, command, seed }: SweepPoint): Node[] {
  if (page !== null)
    return [
      make("p", {}, make("a", { href: page, class: "open", target: "_blank" }, `Open its run with seed ${seed}`)),
    ];
  return [make("h4", {}, "This run has no page yet. To create one:"), copyableCommand(`${command} --open`)];
}

function detailsOf(data: SweepData, point: SweepPoint): Node[] {
  const settings = data.axes.map(({ name, levels }, axis) => [name, levels[point.levels[axis] ?? 0] ?? ""] as const);
  const values = data.metrics.map(({ label }, index) => [label, formatValue(data, point, index)] as const);
  return [
    make("h3", {}, "Point"),
    factList(settings),
    ...point.warnings.map((warning) => make("p", { class: "warning" }, warning)),
    ...runOf(point),
    make("h4", {}, `Means over ${point.seeds} ${point.seeds === 1 ? "seed" : "seeds"}`),
    factList(values, { class: "values" }),
  ];
}
