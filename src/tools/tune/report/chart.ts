import { assertDefined } from "../../../kernel/assert.ts";
import { countOf } from "../../../kernel/words.ts";
import type { ChartAxis, Curve, Picture, Point } from "../../../report/charts/picture.ts";
import { colours } from "../../../report/charts/style.ts";
import { assumedNotes } from "../../../report/cross-site.ts";
import { metricTitle } from "../../../report/scorecard/rows.ts";
import type { TriedCandidate, TunedSettings, TuningResult } from "./result.ts";
import { formatAim } from "./words.ts";

/** The Pareto front of two objectives, or the course of the search for one. None if no candidate has a value. */
export function tuningPictures(result: TuningResult, assumed?: readonly string[]): Picture[] {
  if (result.candidates.every(({ means }) => means === null)) return [];
  const chart = result.objectives.length > 1 ? frontPicture(result) : coursePicture(result);
  const guesses = assumedNotes({ assumed }, ...result.objectives.map(({ metric }) => metric));
  return [{ ...chart, notes: [...chart.notes, ...guesses] }];
}

function frontPicture(result: TuningResult): Picture {
  const spot = ({ metrics: [x, y] }: TunedSettings) => ({ x: x?.mean ?? Number.NaN, y: y?.mean ?? Number.NaN });
  const front = result.recommended.map(spot);
  const curves: Curve[] = [
    ...triedCurves(result, (_, [x = 0, y = 0]) => ({ x, y })),
    { label: "Pareto front", points: front, kind: "line", look: { colour: colours.first }, radius: 7 },
    presentCurve(result, spot(result.present)),
  ];
  const labels = front.map((point, index) => ({ ...point, text: `option ${index + 1}`, radius: 10, isMain: true }));
  return picture(result, "pareto", {
    x: axisOf(result, 0, curves, "x"),
    y: axisOf(result, 1, curves, "y"),
    curves,
    labels,
  });
}

function coursePicture(result: TuningResult): Picture {
  const x = result.runs.done;
  const spot = ({ metrics: [first] }: TunedSettings) => ({ x, y: first?.mean ?? Number.NaN });
  const curves: Curve[] = [
    ...triedCurves(result, ({ foundAt }, [y = 0]) => ({ x: foundAt, y })),
    presentCurve(result, spot(result.present)),
    { label: "tuned", points: result.recommended.map(spot), kind: "dots", look: { colour: colours.first }, radius: 9 },
  ];
  return picture(result, "search", {
    x: { title: "runs", ownTitle: "runs of the search so far", quantity: "count", from: 0, to: 1.03 * x },
    y: axisOf(result, 0, curves, "y"),
    curves,
  });
}

function picture(result: TuningResult, file: string, panel: Picture["panels"][number]): Picture {
  const { name, objectives, seeds, nearest } = result;
  const title = formatAim(objectives);
  const large =
    nearest === null
      ? `large marks: means of ${countOf(seeds.confirmation.length, "new seed")}`
      : "nothing meets the requirements";
  const notes = [`small marks: candidates, on up to ${countOf(seeds.search.length, "seed")}`, large];
  const curves = panel.curves.filter(({ points }) => points.length > 0);
  return {
    file,
    title,
    heading: `${name}: ${title}`,
    notes: [result.subject, notes.join("; ")],
    panels: [{ ...panel, curves }],
  };
}

function triedCurves(
  { candidates }: TuningResult,
  spot: (one: TriedCandidate, means: readonly number[]) => Point,
): Curve[] {
  const where = (meets: boolean) =>
    candidates.flatMap((one) => (one.meets === meets && one.means !== null ? spot(one, one.means) : []));
  const triangle = { colour: "rgba(150, 150, 150, 0.6)", shape: { style: "triangle", turn: 0 } } as const;
  return [
    { label: "fails a requirement", points: where(false), kind: "dots", look: triangle, radius: 4 },
    { label: "meets the requirements", points: where(true), kind: "dots", look: { colour: colours.one }, radius: 4 },
  ];
}

function presentCurve({ present: usual, objectives }: TuningResult, point: Point): Curve {
  const isExact = usual.metrics.slice(0, objectives.length).every(({ mean, censored }) => mean !== null && !censored);
  const look = { colour: colours.second, shape: { style: "rectRot", turn: 0 } } as const;
  return {
    label: `present settings${usual.meets ? "" : " (fail a requirement)"}`,
    points: isExact ? [point] : [],
    kind: "dots",
    look,
    radius: 10,
  };
}

/** Logarithmic where poor candidates would squeeze the good ones. */
function axisOf({ objectives }: TuningResult, objective: number, curves: readonly Curve[], on: "x" | "y"): ChartAxis {
  const { metric: title, unit: quantity } = assertDefined(objectives[objective]);
  const named = { title, ownTitle: metricTitle(title), quantity };
  if (quantity === "share") return { ...named, from: 0, to: 1 };
  const values = curves.flatMap(({ points }) => points.map((point) => point[on]));
  const [min, max] = [values.reduce((a, b) => Math.min(a, b)), values.reduce((a, b) => Math.max(a, b))];
  if (min > 0 && max > 8 * min) return { ...named, logarithmic: true, from: min / 1.15, to: max * 1.15 };
  const room = (max - min || max || 1) / 15;
  return { ...named, from: Math.max(0, min - room), to: max + room };
}
