import { sumBy } from "../../kernel/sum.ts";
import { formatPercent } from "../../kernel/units.ts";
import { unpublishedPatterns } from "../../measure/measured-keys.ts";
import type { DisseminationMeasurement, Measurements } from "../../measure/measurements.ts";
import type { RunMetrics } from "../../measure/metric-values.ts";
import { rankOf, type Summary } from "../../measure/statistics.ts";
import { formatShare, manyOvertaken } from "../compare/duties.ts";
import { countOf, formatStatistic, shareOf } from "../format.ts";
import { formatPatterns } from "../subject.ts";
import type { Report } from "./report.ts";

type Row = readonly [label: string, text: string];
type Runs = readonly { readonly measurements: Pick<Measurements, "dissemination"> }[];
type KindInRun = DisseminationMeasurement["byKey"][number];

/** One kind of measured key, in each run that published it. */
interface KeyKind {
  readonly pattern: string;
  readonly runs: readonly KindInRun[];
}

/** Kinds with a row of their own. */
export const maxKinds = 8;

/** Those with the most missed deliveries first, then the slowest. Empty where all keys are measured. */
export function kindsOf(runs: Runs): KeyKind[] {
  const byPattern = new Map<string, KindInRun[]>();
  for (const kind of runs.flatMap(({ measurements }) => measurements.dissemination.byKey)) {
    if (kind.pattern === undefined || kind.published === 0) continue;
    byPattern.set(kind.pattern, [...(byPattern.get(kind.pattern) ?? []), kind]);
  }
  const timeOf = (kind: KeyKind) => medianSeed(kind, "p50")?.p50 ?? 0;
  return [...byPattern]
    .map(([pattern, runs]) => ({ pattern, runs }))
    .sort((a, b) => deliveredOf(a) - deliveredOf(b) || timeOf(b) - timeOf(a));
}

/** `config, load:*`; null where all keys are measured, or none was published. */
export function formatKeys(runs: Runs): string | null {
  return formatPatterns(runs.flatMap(({ measurements }) => measurements.dissemination.keys ?? []));
}

/** Says which keys dissemination is about. */
export function keyRows({ runs, scenario }: Report): Row[] {
  const keys = formatKeys(runs);
  const isChosen = scenario.measure.keys !== undefined || runs[0]?.measurements.dissemination.keys === undefined;
  const absent = formatPatterns(
    isChosen
      ? []
      : unpublishedPatterns(
          scenario,
          kindsOf(runs).map(({ pattern }) => pattern),
        ),
  );
  if (absent !== null) return [["keys", `${keys ?? "none"}; not published in the measured time: ${absent}`]];
  if (keys !== null) return [["keys", keys]];
  const isSilent =
    scenario.measure.keys === undefined &&
    runs.every(
      ({ measurements: { appErrors, bytes, dissemination } }) =>
        appErrors && bytes.workload === 0 && !dissemination.keys,
    );
  return isSilent ? [["keys", "the protocol's own, since no other was published"]] : [];
}

/** A row for each kind of key, if there are several. Of several seeds, medians. */
export function kindRows({ runs }: Report): Row[] {
  const kinds = kindsOf(runs);
  if (kinds.length < 2) return [];
  const rest = kinds.length > maxKinds ? [`and ${countOf(kinds.length - maxKinds, "kind")} that did no worse`] : [];
  return [...kinds.slice(0, maxKinds).map(formatKind), ...rest].map((text) => ["key", text]);
}

/** Warns where a delivery ratio may be taken for that of single messages. */
export function overtakenRows({ runs }: Report): Row[] {
  const kinds = kindsOf(runs).filter((kind) => total(kind, "overtaken") > manyOvertaken * total(kind, "done"));
  if (kinds.length === 0) return [];
  const share = sumBy(kinds, (kind) => total(kind, "overtaken")) / sumBy(kinds, (kind) => total(kind, "done"));
  const what = `in ${formatPercent(share)} of the deliveries of ${formatPatterns(kinds.map(({ pattern }) => pattern))}`;
  return [
    [
      "overtaken",
      `${what}, the node only got a newer value; if every update must arrive, give each its own key (\`{seq}\`)`,
    ],
  ];
}

/** The share of the payload that carried the user's keys, over all seeds; null if none is known to. */
export function formatWorkloadShare({ runs }: Report): string | null {
  const bytes = (name: "workload" | "total") => sumBy(runs, ({ measurements }) => measurements.bytes[name] ?? 0);
  return bytes("workload") === 0
    ? null
    : `the workload is ${shareOf(bytes("workload"), bytes("total"))} of the payload`;
}

/** The name under which the median time of one kind is compared. */
export function kindMetric(pattern: string): string {
  return `dissemination.t99.p50.${pattern}`;
}

/** The pattern in such a name; null for any other metric. */
export function kindIn(metric: string): string | null {
  const prefix = kindMetric("");
  return metric.startsWith(prefix) ? metric.slice(prefix.length) : null;
}

/** The run with a metric for each kind of key. */
export function withKindMetrics<Run extends RunMetrics & Runs[number]>(run: Run): Run {
  const kinds = run.measurements.dissemination.byKey.flatMap(({ pattern, t99 }) =>
    pattern === undefined ? [] : { name: kindMetric(pattern), t99 },
  );
  const censored = kinds.filter(({ t99 }) => t99.censored?.includes("p50")).map(({ name }) => name);
  return {
    ...run,
    metrics: { ...run.metrics, ...Object.fromEntries(kinds.map(({ name, t99 }) => [name, t99.p50])) },
    ...(censored.length > 0 && { censored: [...(run.censored ?? []), ...censored] }),
  };
}

function formatKind(kind: KeyKind): string {
  const [median, tail] = (["p50", "p99"] as const).map((statistic) => {
    const times = medianSeed(kind, statistic);
    return times && formatStatistic(times, statistic, "ns");
  });
  const updates = countOf(
    sumBy(kind.runs, ({ published }) => published),
    "update",
  );
  const delivered =
    total(kind, "done") + total(kind, "missed") === 0 ? "" : `, ${formatShare(deliveredOf(kind))} delivered`;
  return `${formatPatterns([kind.pattern])} ${median ? `in ${median} (median), ${tail} (p99)` : "has no time"}; ${updates}${delivered}`;
}

/** The times of the seed in which a statistic is the median. Censored values rank last. */
function medianSeed({ runs }: KeyKind, statistic: "p50" | "p99"): Summary<number> | undefined {
  const isCensored = ({ censored = [] }: Summary<number>) => Number(censored.includes(statistic));
  const sorted = runs
    .flatMap(({ t99 }) => (t99.count === 0 ? [] : t99))
    .sort((a, b) => isCensored(a) - isCensored(b) || (a[statistic] ?? 0) - (b[statistic] ?? 0));
  return sorted[rankOf(50, sorted.length) - 1];
}

function deliveredOf(kind: KeyKind): number {
  const missed = total(kind, "missed");
  return missed === 0 ? 1 : 1 - missed / (missed + total(kind, "done"));
}

function total({ runs }: KeyKind, name: "done" | "missed" | "overtaken"): number {
  return sumBy(runs, ({ deliveries }) => deliveries?.[name] ?? 0);
}
