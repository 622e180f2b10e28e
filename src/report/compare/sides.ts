import { overlayFileRemarks } from "../../scenario/compat/released-remarks.ts";
import { isApplicable } from "../../scenario/metrics/meaning.ts";
import { shortList } from "../format.ts";
import { gaugeNamesOf } from "../run/gauge-rows.ts";
import { formatInterruption, isPending } from "../run/interrupted.ts";
import { formatKeys, withKindMetrics } from "../run/key-kinds.ts";
import { metricNamed } from "../run/record.ts";
import { runRemarks } from "../run/remarks.ts";
import type { Report, ReportedRun } from "../run/report.ts";
import { formatMeasuredSpan } from "../run/rows.ts";
import { rateWarnings, undecidedIn } from "../run/unfinished.ts";
import { type DeliveryGap, deliveryGapOf, formatDeliveryGap, formatLoss } from "./delivery-gap.ts";
import { type MeanValue, meanValueOf } from "./mean-value.ts";

/** One of the scenarios or reports that are compared. */
export interface NamedReport {
  readonly name: string;
  readonly report: Report;
}

/** The key figures of every side, over the seeds that all have. */
export interface SideBySide {
  readonly seeds: readonly number[];
  /** The columns in which at least one side has a value. */
  readonly columns: readonly SideColumn[];
  readonly sides: readonly SideFigures[];
  /** Whether a report is interrupted; nothing is ranked or judged then. */
  readonly isInterrupted: boolean;
}

export interface SideColumn {
  readonly title: string;
  readonly metric: string;
}

export interface SideFigures extends NamedReport {
  readonly runs: readonly ReportedRun[];
  /** In the order of the columns. */
  readonly figures: readonly MeanValue[];
  /** What it lost and another side did not; null for nothing. */
  readonly loss: DeliveryGap | null;
}

const sideColumns: readonly SideColumn[] = [
  { title: "membership", metric: "membership.time" },
  { title: "99 % reached", metric: "dissemination.t99.p50" },
  { title: "all reached", metric: "dissemination.t100.p50" },
  { title: "bound", metric: "bound.time" },
  { title: "delivered", metric: "dissemination.delivered" },
  { title: "death noticed", metric: "detection.dead.max" },
  { title: "payload", metric: "bytes.total" },
  { title: "wire", metric: "bytes.wire" },
  { title: "payload/node", metric: "steady.bytesPerSecondPerNode" },
];

export function sideBySide(named: readonly NamedReport[]): SideBySide {
  const seeds = commonSeeds(named.map(({ report }) => report.runs.map(({ seed }) => seed)));
  const all = named.map((side) => ({
    ...side,
    runs: side.report.runs
      .filter(({ seed }) => seeds.includes(seed))
      .map((run) => ({ ...withKindMetrics(run), task: taskOf(side.report) })),
  }));
  const ofGauges = gaugeNamesOf(all.flatMap(({ runs }) => runs)).map((name) => ({
    title: `${name} converged`,
    metric: `gauge.${name}.time`,
  }));
  const usual = sideColumns.filter(({ metric }) =>
    all.some(({ report, runs }) =>
      metric === "membership.time"
        ? isApplicable(metric, report.scenario)
        : runs.some(({ metrics }) => metrics[metric] != null),
    ),
  );
  const columns = [...ofGauges, ...usual];
  const isInterrupted = named.some(({ report }) => report.interrupted !== undefined);
  const sides = all.map((side) => ({
    ...side,
    figures: columns.map(({ metric }) =>
      meanValueOf(
        isApplicable(metric, side.report.scenario) && !isPending(metric, side.report) ? side.runs : [],
        metricNamed(metric),
      ),
    ),
    loss: isInterrupted
      ? null
      : (all.map(({ runs }) => deliveryGapOf(side.runs, runs)).find((shortfall) => shortfall?.isLoss) ?? null),
  }));
  return { seeds, columns, sides, isInterrupted };
}

/** What a scenario asks of its cluster. An application is part of the answer. */
function taskOf({ scenario: { cluster, duration, workload, faults, measure } }: Report): string {
  return JSON.stringify([
    cluster.nodes,
    duration,
    workload.filter((item) => "infos" in item || "replay" in item),
    faults,
    measure,
  ]);
}

/** The seeds that are in every list, in the order of the first. */
export function commonSeeds([first = [], ...others]: readonly (readonly number[])[]): number[] {
  return first.filter((seed) => others.every((seeds) => seeds.includes(seed)));
}

/** What is wrong with each side: what it did not deliver, and the expectations that it violates. */
export function formatWarnings({ sides, isInterrupted }: SideBySide): string[] {
  if (isInterrupted)
    return sides.flatMap(({ name, runs, report }) => {
      const doubt = report.interrupted?.isCutShort ? formatInterruption(report) : formatLoss(runs);
      return doubt === null ? [] : `${name}: ${doubt}`;
    });
  return sides.flatMap(({ name, runs, loss, report }) => {
    const lost = formatLoss(runs) ?? undecidedIn(runs);
    const [first, ...more] = report.verdicts.filter(({ met }) => !met);
    const others = more.length === 0 ? "" : `; also ${more.map(({ subject }) => subject).join(", ")}`;
    return [
      ...(loss !== null ? [`${name} ${formatDeliveryGap(loss)}`] : lost === null ? [] : [`${name}: ${lost}`]),
      ...(first === undefined ? [] : [`${name} violates ${first.subject}: ${first.finding}${others}`]),
    ];
  });
}

/** Remarks on the settings of any side, and doubts about its rates: each once. */
export function formatCaveats({ sides, columns }: SideBySide): string[] {
  const hasRates = columns.some(({ metric }) => metric.startsWith("steady."));
  const needs = ({ runs }: SideFigures) => Math.max(...runs.map(({ metrics }) => metrics["steady.needs"] ?? 1));
  const ofRates = sides
    .toSorted((a, b) => needs(b) - needs(a))
    .flatMap(({ name, report }) => rateWarnings(report, "at the end").map(([label, text]) => ({ name, label, text })))
    .filter(({ label }) => hasRates || label === "saturated")
    .flatMap((warning, _, all) => {
      const [first, ...others] = all.filter(({ label }) => label === warning.label);
      const names = [...new Set(others.map(({ name }) => name))].filter((name) => name !== warning.name);
      return warning === first ? { ...warning, also: names.length === 0 ? "" : ` (also ${shortList(names, 2)})` } : [];
    });
  const keys = sides
    .filter(({ report }) => !report.interrupted?.isCutShort)
    .map(({ runs }) => formatKeys(runs) ?? "all");
  return [
    ...(new Set(keys).size > 1 ? [`the sides measure different keys: ${keys.join(" / ")} (\`measure.keys\`)`] : []),
    ...new Set(sides.flatMap(({ report }) => [...overlayFileRemarks(report.scenario), ...runRemarks(report)])),
    ...ofRates.map(
      ({ name, label, text, also }) =>
        `${name}${label === "saturated" || label === "not steady" ? ` is ${label}` : ""}: ${text}${also}`,
    ),
  ];
}

/** What the figures are, for a reader who sees only their titles. */
export function figuresNote({ seeds, sides }: SideBySide): string {
  const span = formatMeasuredSpan(...sides.map(({ report }) => report));
  return `${seeds.length > 1 ? "Means over the seeds. " : ""}Reached and bound are times of the median update. Payload and wire are bytes in all (${span}); payload/node is the steady rate.`;
}
