import { Chart, type ChartDataset } from "chart.js";
import { isWide } from "../charts/axis.ts";
import type { Curve, Look, Picture } from "../charts/picture.ts";
import { categoryLooks } from "../charts/style.ts";
import { formatMetric } from "../format.ts";
import type { SweepData, SweepPoint } from "../html/sweep-data.ts";
import { copyableCommand } from "./command-block.ts";
import { make } from "./dom.ts";
import { downloadButtons } from "./downloads.ts";
import { type PlaneChoice, planeControls } from "./sweep-controls.ts";
import { frontsOf, type PlanePoint } from "./sweep-fronts.ts";
import { onThemeChange, theme } from "./theme.ts";
import { binaryTicks, logarithmicBinaryTicks } from "./ticks.ts";

/** The points of a sweep in a plane of two of its metrics, with their Pareto front. */
export function startPlane(root: HTMLElement, data: SweepData): void {
  const canvas = make("canvas", { role: "img", "aria-label": "points of the sweep by two of their metrics" });
  const details = make("div", { class: "inspector" }, make("p", { class: "note" }, howToOpen(data)));
  const controls = planeControls(data, () => draw());
  const points = make(
    "select",
    { "aria-label": "point", class: "points" },
    make("option", { value: "" }, "select a point"),
    ...data.points.map((point, index) => make("option", { value: index }, nameOf(data, point))),
  );
  controls.element.append(downloadButtons("the trade-offs", () => planePicture(data, controls.choice())));
  root.replaceChildren(
    controls.element,
    make("div", { class: "stages" }, make("div", { class: "stage plane" }, canvas), make("div", {}, points, details)),
  );

  let selected: number | null = null;
  const chart = new Chart(canvas, {
    type: "scatter",
    data: { datasets: [] },
    options: {
      animation: false,
      maintainAspectRatio: false,
      plugins: {
        // The fields above choose what is drawn.
        legend: {
          align: "start",
          onClick: () => {},
          labels: {
            usePointStyle: true,
            padding: 14,
            boxHeight: 7,
            filter: ({ text }) => text !== "",
            // By themselves they look like the first point of each, which may be hollow.
            generateLabels: (chart) =>
              Chart.defaults.plugins.legend.labels.generateLabels(chart).map((label) => {
                const { backgroundColor } = chart.data.datasets[label.datasetIndex ?? 0] ?? {};
                return typeof backgroundColor === "string" ? { ...label, fillStyle: backgroundColor } : label;
              }),
          },
        },
        tooltip: {
          displayColors: false,
          // A point may have rings around it.
          filter: ({ raw }, place, items) =>
            items.findIndex((other) => (other.raw as PlanePoint).index === (raw as PlanePoint).index) === place,
          callbacks: {
            label: ({ raw }) => {
              const { point } = raw as PlanePoint;
              const { x: across, y: up } = controls.choice();
              const marks = point.warnings.map((warning) => warning.replace(/:.*/s, ""));
              return [...settingsOf(data, point), wordsOf(data, point, across), wordsOf(data, point, up), ...marks];
            },
            footer: ([item]) => {
              const { point } = (item?.raw ?? {}) as Partial<PlanePoint>;
              return point?.page == null ? "Click for the command that shows its run" : "Click to open its run";
            },
          },
        },
      },
      onClick: (_, [element]) => {
        if (element === undefined) return;
        const hit = chart.data.datasets[element.datasetIndex]?.data[element.index] as Partial<PlanePoint> | undefined;
        if (hit?.index === undefined) return;
        select(hit.index);
        // In a tab of its own, so that one can look at several.
        const page = data.points[hit.index]?.page;
        if (page != null) window.open(page, "_blank", "noopener");
      },
      onHover: (_, elements) => {
        canvas.style.cursor = elements.length > 0 ? "pointer" : "default";
      },
    },
  });
  const select = (index: number) => {
    const point = data.points[index];
    if (point === undefined) return;
    selected = index;
    points.value = String(index);
    details.replaceChildren(...detailsOf(data, point));
    history.replaceState(null, "", `#point=${index + 1}`);
    draw();
  };
  const draw = () => {
    const choice = controls.choice();
    const shown = shownPoints(data, choice);
    chart.data.datasets = datasetsOf(data, choice, shown, selected);
    const { muted } = theme();
    chart.options.scales = {
      x: scaleOf(
        data,
        choice.x,
        shown.map(({ x }) => x),
      ),
      y: scaleOf(
        data,
        choice.y,
        shown.map(({ y }) => y),
      ),
    };
    Object.assign(chart.options.plugins?.legend?.labels ?? {}, { color: muted });
    chart.update("none");
  };
  points.addEventListener("change", () => points.value !== "" && select(Number(points.value)));
  onThemeChange(draw);
  const named = /^#point=(\d+)$/.exec(location.hash);
  if (named === null) draw();
  else select(Number(named[1]) - 1);
}

function planePicture(data: SweepData, choice: PlaneChoice): Picture {
  const shown = shownPoints(data, choice);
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
      .map(({ x, y, point }) => ({
        x,
        y,
        name: nameOf(data, point),
        ...(point.warnings.length > 0 && { caveat: caveatIn(data) }),
      }));
    return { label, points, kind: "dots", radius: 5, look: looks[level] as Look };
  });
  return {
    file: "trade-offs",
    title: "trade-offs",
    heading: "",
    notes: [],
    panels: [{ x: axisOf("x"), y: axisOf("y"), curves }],
  };
}

function caveatIn({ points }: SweepData): string {
  const flaws = points
    .flatMap(({ warnings }) => warnings)
    .map((warning) => (warning.startsWith("violates ") ? "violates expect" : warning.replace(/:.*/s, "")));
  return [...new Set(flaws)].join(" or ");
}

function shownPoints(data: SweepData, { x, y, isShown }: PlaneChoice): PlanePoint[] {
  return data.points.flatMap((point, index) => {
    const [across, up] = [point.values[x], point.values[y]];
    return isShown(point) && across != null && up != null ? [{ x: across, y: up, index, point }] : [];
  });
}

/**
 * A cloud for each level that a colour stands for, in which points with a warning are hollow, the fronts, and a ring around the
 * selected point.
 */
function datasetsOf(
  data: SweepData,
  choice: PlaneChoice,
  shown: readonly PlanePoint[],
  selected: number | null,
): ChartDataset<"scatter">[] {
  const { series, ink, muted, surface } = theme();
  const levels = data.axes[choice.colour]?.levels ?? [""];
  const clouds = levels.map((label, level): ChartDataset<"scatter"> => {
    const colour = series[level % series.length] ?? ink;
    const cloud = shown.filter(({ point }) => (point.levels[choice.colour] ?? 0) === level);
    return {
      label,
      data: cloud,
      pointBackgroundColor: cloud.map(({ point }) => (point.warnings.length > 0 ? surface : colour)),
      pointBorderWidth: 1.8,
      backgroundColor: colour,
      borderColor: colour,
      pointRadius: 5.5,
      pointHoverRadius: 8,
      pointStyle: shapes[level % shapes.length] ?? "circle",
    };
  });
  const fronts = choice.hasFront ? frontsOf(data, shown, choice) : [];
  const lines = fronts.map(
    (front, index): ChartDataset<"scatter"> => ({
      // One entry in the legend stands for all.
      label: index === 0 ? "Pareto front" : "",
      data: front,
      showLine: data.axes.some(({ isTask, isNamed, levels }) => !isTask && !isNamed && levels.length > 1),
      // A front may be a single point.
      pointStyle: "circle",
      pointRadius: 9,
      pointHoverRadius: 9,
      pointHitRadius: 0,
      pointBorderWidth: 1.2,
      backgroundColor: "transparent",
      borderColor: muted,
      borderWidth: 1.5,
      borderDash: [6, 4],
    }),
  );
  const ring: ChartDataset<"scatter"> = {
    label: "",
    data: shown.filter(({ index }) => index === selected),
    pointRadius: 11,
    pointHitRadius: 0,
    pointHoverRadius: 11,
    pointStyle: "circle",
    borderColor: ink,
    borderWidth: 2,
    backgroundColor: "transparent",
  };
  const hollow = { ...ring, label: caveatIn(data), data: [], borderColor: muted, borderWidth: 1.8 };
  return [...clouds, ...lines, ...(shown.some(({ point }) => point.warnings.length > 0) ? [hollow] : []), ring];
}

function scaleOf({ metrics }: SweepData, metric: number, values: readonly number[]) {
  const { muted, line } = theme();
  const { label = "", unit = "count" } = metrics[metric] ?? {};
  const isLogarithmic = unit !== "share" && isWide(values);
  const isInBytes = unit === "B" || unit === "B/s";
  const ofBytes = isLogarithmic ? logarithmicBinaryTicks : binaryTicks;
  return {
    type: isLogarithmic ? ("logarithmic" as const) : ("linear" as const),
    ...(isLogarithmic ? {} : { min: 0 }),
    ...(unit === "share" && { max: Math.max(1, ...values) }),
    title: { display: true, text: isLogarithmic ? `${label} (log scale)` : label, color: muted },
    ticks: {
      color: muted,
      maxTicksLimit: 8,
      maxRotation: 0,
      callback: (value: number | string) => formatMetric(Number(value), unit),
    },
    grid: { color: line },
    ...(isInBytes ? ofBytes : isLogarithmic ? decadeTicks : {}),
  };
}

/**
 * Beside colours, so that levels can be told apart without them. As there are not as many, no two of thirty levels look
 * the same.
 */
const shapes = ["circle", "triangle", "rect", "rectRot", "rectRounded"] as const;

function settingsOf({ axes }: SweepData, { levels }: SweepPoint): string[] {
  return axes.map(({ name, levels: labels }, axis) => `${name} ${labels[levels[axis] ?? 0] ?? ""}`);
}

const nameOf = (data: SweepData, point: SweepPoint) => settingsOf(data, point).join(" · ");

function wordsOf(data: SweepData, point: SweepPoint, metric: number): string {
  return `${data.metrics[metric]?.label}: ${formatValue(data, point, metric)}`;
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

function runOf({ page, command }: SweepPoint): Node[] {
  if (page !== null) return [make("p", {}, make("a", { href: page, class: "open", target: "_blank" }, "Open its run"))];
  return [make("h4", {}, "This run has no page yet. To create one:"), copyableCommand(`${command} --open`)];
}

function detailsOf(data: SweepData, point: SweepPoint): Node[] {
  const rows = (pairs: readonly (readonly [string, string])[], look = "") =>
    make("dl", { class: look }, ...pairs.flatMap(([name, value]) => [make("dt", {}, name), make("dd", {}, value)]));
  const settings = data.axes.map(({ name, levels }, axis) => [name, levels[point.levels[axis] ?? 0] ?? ""] as const);
  const values = data.metrics.map(({ label }, index) => [label, formatValue(data, point, index)] as const);
  return [
    make("h3", {}, "Point"),
    rows(settings),
    ...point.warnings.map((warning) => make("p", { class: "warning" }, warning)),
    ...runOf(point),
    make("h4", {}, `Means over ${point.seeds} ${point.seeds === 1 ? "seed" : "seeds"}`),
    rows(values, "values"),
  ];
}

/** For logarithmic scales of Chart.js, whose own ticks crowd each other on a narrow screen. */
const decadeTicks = {
  afterBuildTicks(scale: { ticks: { value: number }[] }) {
    scale.ticks = scale.ticks.filter(({ value }) => value.toExponential().startsWith("1e"));
  },
};
