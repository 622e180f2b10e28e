import { meanBy } from "../../kernel/sum.ts";
import type { Measurements } from "../../measure/measurements.ts";
import { isCockroachRun } from "../../measure/measurements.ts";
import { namesAxis } from "../charts/axis.ts";
import type { Curve, Look, Panel, Picture, Point } from "../charts/picture.ts";
import { colours } from "../charts/style.ts";
import { byteRates, protobufRates, stepWidth } from "../run/byte-rates.ts";
import { arrivalCurve, delayAxis } from "../run/chart-dissemination.ts";
import { membershipCurve, shareAxis, timeAxis } from "../run/chart-membership.ts";
import { faultBands, markAt, measurementsOf, medianCurve, runConditions } from "../run/chart-parts.ts";
import type { Report } from "../run/report.ts";
import { formatMeasuredSpan } from "../run/rows.ts";
import { readableDifferences } from "./settings-difference.ts";

/**
 * Two reports over one another: how membership and infos spread, bytes over time, and what the bytes are for. Of
 * several seeds the median run, and the mean of bytes.
 */
export function comparisonPicture(a: Report, b: Report, names: { readonly a: string; readonly b: string }): Picture {
  const { heading, labels } = formatCompared(a, b, names);
  const sides = [
    { label: labels[0], runs: measurementsOf(a), look: { colour: colours.first }, width: 4 },
    { label: labels[1], runs: measurementsOf(b), look: { colour: colours.second, dash: [7, 5] }, width: 2 },
  ];
  const span = formatMeasuredSpan(a, b);
  const [ofA, ofB] = [runConditions(a), runConditions(b)];
  const panels = [
    membershipPanel(sides),
    disseminationPanel(sides),
    ratePanel(sides),
    componentPanel(sides, span),
  ].filter(({ curves }) => curves.some(({ points }) => points.length > 0));
  return {
    file: "comparison",
    title: "membership, dissemination and traffic",
    heading,
    notes: [...new Set([ofA, ofB])],
    panels,
    columns: panels.length === 4 ? 2 : panels.length,
  };
}

/** One of the two sides. Where both are equal, the thin dashes of the second are on top of the first. */
interface Side {
  readonly label: string;
  readonly runs: readonly Measurements[];
  readonly look: Look;
  readonly width: number;
}

/** A single setting that differs names the sides better than their files do. */
function formatCompared(a: Report, b: Report, names: { readonly a: string; readonly b: string }) {
  const [difference, ...others] = readableDifferences(a.scenario, b.scenario);
  if (difference === undefined || others.length > 0) {
    const isLong = names.a.length + names.b.length > 70;
    return { heading: `${names.a} against${isLong ? "\n" : " "}${names.b}`, labels: [names.a, names.b] as const };
  }
  const { path, before, after } = difference;
  return { heading: `${a.scenario.name}\n${path}: ${before} against ${after}`, labels: [before, after] as const };
}

function curvesOf(sides: readonly Side[], pointsOf: (runs: readonly Measurements[]) => readonly Point[]): Curve[] {
  return sides.map(({ runs, ...side }) => ({ ...side, points: pointsOf(runs), kind: "steps" }));
}

function endOf(runs: readonly Measurements[]): number {
  return Math.max(...runs.map(({ endTime }) => endTime));
}

function membershipPanel(sides: readonly Side[]): Panel {
  const known = (runs: readonly Measurements[]) => runs.filter(({ membership }) => membership.series.length > 0);
  return {
    title: "membership known",
    x: timeAxis,
    y: shareAxis("pairs known"),
    curves: curvesOf(sides, (runs) => medianCurve(known(runs).map((run) => membershipCurve(run, endOf(runs))))),
    bands: faultBands(sides.flatMap(({ runs }) => runs)),
    marks: sides.flatMap(({ runs, look }) =>
      markAt(
        runs.map(({ membership }) => membership.time),
        "complete",
        { colour: look.colour },
      ),
    ),
  };
}

function disseminationPanel(sides: readonly Side[]): Panel {
  const arrived = (runs: readonly Measurements[]) => runs.filter(({ dissemination }) => dissemination.cdf.length > 0);
  const x = delayAxis(arrived(sides.flatMap(({ runs }) => runs)));
  return {
    title: "dissemination",
    x,
    y: shareAxis("deliveries"),
    curves: curvesOf(sides, (runs) => medianCurve(arrived(runs).map((run) => arrivalCurve(run, x)))),
  };
}

function ratePanel(sides: readonly Side[]): Panel {
  const all = sides.flatMap(({ runs }) => runs);
  const width = stepWidth(all);
  const rates = (runs: readonly Measurements[]) => protobufRates(byteRates(runs, width));
  return {
    title: "payload bytes per second",
    x: timeAxis,
    y: { title: "all nodes", quantity: "B/s" },
    curves: curvesOf(sides, rates),
    bands: faultBands(all).map((band) => ({ ...band, label: "" })),
  };
}

const allParts: readonly { readonly name: string; readonly of: (bytes: Measurements["bytes"]) => number }[] = [
  { name: "infos", of: ({ byComponent }) => byComponent.infos },
  { name: "stamps", of: ({ byComponent }) => byComponent.stamps },
  { name: "identity", of: ({ byComponent }) => byComponent.identity },
  { name: "envelope", of: ({ byComponent }) => byComponent.envelope },
  { name: "transport", of: ({ wire }) => wire.total - wire.protobuf },
];

function componentPanel(sides: readonly Side[], span: string): Panel {
  // Protocols with parts of their own have neither stamps nor identity.
  const hasOwnParts = sides.every(({ runs }) => !runs.some(isCockroachRun));
  const isOpaque = sides.some(({ runs }) => runs.some(({ protocol }) => protocol?.isOpaque));
  const parts: typeof allParts = isOpaque
    ? [{ name: "payload", of: ({ total }) => total }, ...allParts.slice(-1)]
    : allParts.filter(({ name }) => !hasOwnParts || (name !== "stamps" && name !== "identity"));
  const bars = sides.map(({ label, runs, look }): Curve => {
    const mean = (of: (typeof parts)[number]["of"]) => meanBy(runs, ({ bytes }) => of(bytes));
    return { label, points: parts.map(({ of }, x) => ({ x, y: Math.max(0, mean(of)) })), kind: "bars", look, width: 0 };
  });
  return {
    title: "wire bytes by component",
    x: namesAxis(
      "",
      parts.map(({ name }) => name),
    ),
    y: { title: span, quantity: "B" },
    curves: bars,
  };
}
