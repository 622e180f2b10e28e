import { assertDefined } from "../../kernel/assert.ts";
import { formatBytes, formatCount, formatDuration, formatPercent } from "../../kernel/units.ts";
import type { Measurements } from "../../measure/measurements.ts";
import { isCockroachRun } from "../../measure/measurements.ts";
import { maxHops, meanHops } from "../../measure/metric-values.ts";
import {
  absentMetric,
  andMore,
  countOf,
  describeMetric,
  formatMean,
  formatMetric,
  formatStatistic,
  labelOf,
  shareOf,
  shortList,
} from "../format.ts";
import { scorecardLines } from "../scorecard/layout.ts";
import { aligned, columns, hanging } from "../text-layout.ts";
import { causesOf } from "./causes.ts";
import { byteComponents } from "./components.ts";
import { occurrenceLines, sentenceOf } from "./fault-lines.ts";
import { formatUnpublished } from "./key-kinds.ts";
import { formatDiameter, isKeyMetric } from "./key-metrics.ts";
import { formatMembership, noMembership } from "./membership-words.ts";
import { formatLag } from "./real-time.ts";
import type { Replication, Report } from "./report.ts";
import {
  accountRows,
  faultRows,
  presentRows,
  type Row,
  refusalRows,
  remarkRows,
  runHeading,
  suspicionRows,
  verdictLines,
  warningRows,
} from "./rows.ts";
import { runScorecard } from "./run-scorecard.ts";
import { savingsOf } from "./savings.ts";
import { rateWarnings } from "./unfinished.ts";

/** Plain text of at most `width` columns, tables apart, that answers the scenario's question. Ends with a newline. */
export function terminalSummary(report: Report, width: number, shownRemarks?: readonly string[]): string {
  const lines = [
    runHeading(report),
    ...aligned(warningRows(report), width),
    "",
    ...scorecardLines(runScorecard(report), width, true),
    "",
    ...aligned(remarkRows(report, shownRemarks), width),
    ...verdictLines(report, width),
    ...(report.runs.length > 1 ? replicationLines(report) : aligned(detailRows(report), width)),
    ...aligned([...eventRows(report), ...fingerprintRows(report)], width),
    "",
    ...hanging("  ", [...savingsOf(report), ...causesOf(report)].join(" "), width),
  ];
  return `${lines.join("\n").trimEnd()}\n`;
}

/** What is unfinished, the faults, the first times that recurring ones struck, and refused values. */
function eventRows(report: Report): Row[] {
  const occurrences = report.runs.length > 1 ? [] : occurrenceLines(report);
  const shown = occurrences
    .slice(0, maxOccurrences)
    .map((line, index): Row => [index === 0 ? "each time" : "", sentenceOf(line)]);
  const more = andMore(occurrences, maxOccurrences).map((text): Row => ["", text]);
  return [
    ...presentRows({ keys: formatUnpublished(report) }),
    ...accountRows(report),
    ...rateWarnings(report),
    ...faultRows(report),
    ...shown,
    ...more,
    ...refusalRows(report),
  ];
}

const maxOccurrences = 20;

/** What the first run measured beyond the scorecard. */
export function detailRows(report: Report): Row[] {
  const run = assertDefined(report.runs[0]);
  const { cluster } = report.scenario;
  const m = run.measurements;
  // Of a run that was cut short, nobody knows what would never have happened.
  const isWhole = !report.interrupted?.isCutShort;
  return [
    ["membership", cluster.descriptors ? formatMembership(m, !isWhole) : noMembership(m)],
    ...suspicionRows({ ...report, runs: [run] }),
    ...presentRows({
      settled: isWhole && m.protocol?.views !== null ? formatSettled(m) : null,
      "cold start": cluster.descriptors && (isWhole || m.bytes.coldStart !== null) ? coldStart(m) : null,
      "steady state": steady(m),
    }),
    ["components", components(m)],
    ["per node", perNode(m)],
    ...(isWhole ? [["dissemination", dissemination(m)] as const] : []),
    ...(m.protocol?.isOpaque ? [] : [["redundancy", redundancy(m)] as const]),
    ...(isCockroachRun(m) ? [["connections", connections(m)] as const] : ownRows(m)),
    ["against bounds", bounds(m)],
  ];
}

function formatSettled({ settled: { time, beforeFaults }, faults }: Measurements): string {
  const when = time === null ? "never" : `at ${formatDuration(time)}`;
  if (faults.length === 0) return when;
  return `${when} after the faults${beforeFaults == null ? "" : `; before them at ${formatDuration(beforeFaults)}`}`;
}

function coldStart({ bytes: { coldStart } }: Measurements): string {
  if (coldStart === null) return "not over: membership was never complete";
  const { total, wire, perNode, time } = coldStart;
  return `payload ${formatBytes(total)} in ${formatDuration(time)}, ${formatBytes(perNode)} per node (mean); ${formatBytes(wire)} on the wire`;
}

function steady({ bytes: { steady, unsteady } }: Measurements): string {
  if (steady === null) return "none: the run ended too early";
  const { bytesPerSecondPerNode, messagesPerSecond, from, to } = steady;
  const parts = [
    `payload ${formatBytes(bytesPerSecondPerNode)}/s per node (mean)`,
    `${formatMean(messagesPerSecond)} messages/s`,
  ];
  const span = `${formatDuration(from)} to ${formatDuration(to)}`;
  return `${parts.join("; ")} (${unsteady ? "not steady; " : ""}${span})`;
}

function components(m: Measurements): string {
  const { total, messages } = m.bytes;
  if (total === 0) return "no bytes";
  const shares = byteComponents(m).map(({ name, bytes }) => `${name} ${shareOf(bytes, total)}`);
  return `${shares.join(", ")}, in ${countOf(messages, "message")}`;
}

/** What a protocol has declared. */
function ownRows({ bytes: { byKind, total }, protocol }: Measurements): Row[] {
  const kinds = Object.entries(byKind).filter(([, { messages }]) => messages > 0);
  const sent = kinds.map(
    ([kind, { messages, bytes }]) => `${formatCount(messages)} ${kind} (${shareOf(bytes, total)})`,
  );
  const counted = (protocol?.counters ?? []).map(({ label, value }) => `${label}: ${formatMetric(value, "count")}`);
  return [
    ...(kinds.length > 1 ? [["messages", sent.join(", ")] as const] : []),
    ...(counted.length > 0 ? [["counters", counted.join("; ")] as const] : []),
  ];
}

function perNode({ bytes: { perNode } }: Measurements): string {
  const { p50, p99 } = perNode;
  if (p50 === null || p99 === null) return "no node";
  return `payload: median ${formatBytes(p50)}, p99 ${formatBytes(p99)}`;
}

function dissemination({ dissemination: d }: Measurements): string {
  if (d.published === 0) return "nothing published";
  const parts = (["t50", "t100"] as const).map((name) => `${name} ${formatStatistic(d[name], "p50", "ns") ?? "never"}`);
  const incomplete = d.incomplete > 0 ? `, ${formatCount(d.incomplete)} never did` : "";
  const reached = `${formatCount(d.complete)} of ${countOf(d.published, "update")} reached every node`;
  return `${parts.join(", ")} (median update); ${reached}${incomplete}`;
}

function redundancy(m: Measurements): string {
  const { received, redundancy } = m.infos;
  if (redundancy === null) return "no info received";
  const mean = meanHops(m.hops);
  const hops = mean === null ? "" : `; hops: mean ${formatMean(mean)}, max ${maxHops(m.hops)}`;
  return `${formatPercent(redundancy)} of ${countOf(received, "info")} received were duplicates${hops}`;
}

function connections(m: Measurements): string {
  const { connections: c } = m;
  const diameter = formatDiameter(m) ?? "not connected";
  const counts = (["opened", "refused", "forwarded", "duplicate", "culled", "tightened", "closed", "failed"] as const)
    .filter((name) => name === "opened" || c[name] > 0)
    .map((name) => `${formatCount(c[name])} ${name}`);
  return `${counts.join(", ")}; ${formatCount(c.overlay.edges.length)} open at the end, ${diameter}`;
}

function bounds({ bound }: Measurements): string {
  const { stretch, overhead } = bound;
  if (stretch.p50 === null && overhead === null) return "nothing to compare";
  const time =
    stretch.p50 === null
      ? "no update reached every node"
      : `time ${formatStatistic(stretch, "p50", "ratio")} (median update)`;
  const bytes = overhead === null ? "no bytes due" : `payload ${formatMetric(overhead, "ratio")}`;
  return `${time}, ${bytes} the lower bound`;
}

function replicationLines(report: Report): string[] {
  const shown = report.replications.filter(({ name }) => isKeyMetric(name, report.scenario));
  const rows = shown.map((replication) => {
    const [median, mean, , worst] = formatReplication(replication);
    const { over, unit } = replication;
    const half =
      over === null || over.interval === null || over.censored?.includes("mean") ? 0 : over.interval[1] - over.mean;
    return [labelOf(replication), median, half === 0 ? mean : `${mean} ± ${formatMetric(half, unit)}`, worst];
  });
  const hasIntervals = shown.some(({ over }) => over !== null && over.interval !== null);
  return columns([["", "median", hasIntervals ? "mean ± 95 %" : "mean", "worst (seed)"], ...rows]);
}

/** Runs in real time have no fingerprint that repeats, so they give their lag. */
function fingerprintRows({ runs }: Report): Row[] {
  const isAlone = runs.length === 1;
  const lags = runs.flatMap((run): Row[] => {
    const lag = formatLag(run);
    return lag === null ? [] : [["real time", isAlone ? lag : `seed ${run.seed}: ${lag}`]];
  });
  const listed = runs.map(({ seed, fingerprint }) => (isAlone ? fingerprint : `${fingerprint} (seed ${seed})`));
  return lags.length > 0 ? lags : [[isAlone ? "fingerprint" : "fingerprints", shortList(listed, 4)]];
}

/** Median, mean, 95 % confidence interval of the mean, and worst value with its seed. */
export function formatReplication({ name, unit, over, missing }: Replication): [string, string, string, string] {
  const seeds = missing.length === 0 ? "" : seedList(missing);
  if (over === null) return [absentMetric(name), "", "", seeds === "" ? "" : `all ${missing.length} seeds`];
  const metric = (value: number, statistic: "mean" | "median" | "worst") =>
    describeMetric({ name, unit }, value, over.censored?.includes(statistic));
  const [low, high] =
    over.interval === null ? ["", ""] : over.interval.map((value) => describeMetric({ name, unit }, value));
  const interval = low === high ? assertDefined(low) : `${low} … ${high}`;
  const worst = `${metric(over.worst.value, "worst")} (${over.worst.seed})`;
  return [
    over.median === null ? absentMetric(name) : metric(over.median, "median"),
    metric(over.mean, "mean"),
    over.censored?.includes("mean") ? "" : interval,
    seeds === "" ? worst : `${absentMetric(name)} (${seeds})`,
  ];
}

function seedList(seeds: readonly number[]): string {
  return seeds.length > 3 ? `${seeds.slice(0, 3).join(", ")}, …` : seeds.join(", ");
}
