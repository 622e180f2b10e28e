import { assertDefined } from "../../../kernel/assert.ts";
import { maxOrNull, sum, sumBy } from "../../../kernel/sum.ts";
import { formatCount, formatDuration, formatPercent } from "../../../kernel/units.ts";
import { andMore, countOf, shortList } from "../../../kernel/words.ts";
import type { Measurements, ViewCounts } from "../../../measure/measurements.ts";
import { membershipShare } from "../../../measure/metrics/metric-values.ts";
import { formatExpected } from "../../scorecard/sentences.ts";
import { formatMethod, formatSpan, formatSubject } from "../../subject.ts";
import { hanging } from "../../text-layout.ts";
import { whyUnconverged } from "../causes/causes.ts";
import { runRemarks } from "../causes/remarks.ts";
import { formatConflicts, formatDeliveries, formatDetections, undecidedIn } from "../causes/unfinished.ts";
import { faultLines, sentenceOf } from "../faults/fault-lines.ts";
import { countSeeds, formatInterruption, type Report } from "../report.ts";
import { formatClock, formatKeys, formatLateRuns, lengthOfRuns } from "../run-words.ts";

/** A line of a summary on the terminal. */
export type Row = readonly [label: string, text: string];

export function runHeading(report: Report): string {
  const { name, cluster } = report.scenario;
  return `${name}: ${countOf(cluster.nodes, "node")}, ${countSeeds(report)}, ${lengthOfRuns(report)} of ${formatClock(report)}; ${formatSubject([report.scenario])}`;
}

export function runMethod({ scenario, runs }: Report): string {
  // An interrupt, or the test that drives a run, may end it early.
  const duration = maxOrNull([scenario.measure.from, ...runs.map(({ measurements }) => measurements.endTime)]) ?? 0;
  return formatMethod([{ ...scenario, duration }], formatKeys(runs));
}

/** "from 20 s to 40 s" where `measure` restricts the metrics; null for the whole run. */
export function formatWindow(scenario: Report["scenario"]): string | null {
  const { from, to } = scenario.measure;
  return from === undefined && to === undefined ? null : formatSpan(scenario);
}

/** What the totals of these reports cover: "whole run", "from 20 s to 40 s", or each of them where they differ. */
export function formatMeasuredSpan(...reports: readonly Pick<Report, "scenario" | "interrupted">[]): string {
  const spans = reports.map(({ scenario, interrupted }) =>
    interrupted?.isCutShort ? "until the interrupt" : (formatWindow(scenario) ?? "whole run"),
  );
  return (new Set(spans).size === 1 ? spans.slice(0, 1) : spans).join(" / ");
}

/** What a reader must know before trusting the numbers. */
export function warningRows(report: Report): Row[] {
  const interruption = formatInterruption(report);
  return [
    ...presentRows({ INTERRUPTED: interruption && `${interruption}; no verdicts` }),
    ...(report.failed ?? []).map(({ seed, reason }): Row => ["INCOMPLETE", `seed ${seed} failed: ${reason}`]),
    ...presentRows({ "DOES NOT COUNT": formatLateRuns(report) }),
  ];
}

export function remarkRows(report: Report, shown: readonly string[] = []): Row[] {
  const cause = whyUnconverged(report) ?? "";
  return [...report.scenario.remarks, ...runRemarks(report)]
    .filter((remark) => !shown.includes(remark) && !cause.includes(remark))
    .map((remark) => ["remark", remark]);
}

export function verdictLines({ verdicts }: Report, width: number): string[] {
  return verdicts.flatMap((verdict) => hanging(`  ${verdict.met ? "✓" : "✗"} `, formatExpected(verdict), width));
}

/** What became of the deliveries and detections that were owed. */
export function accountRows(report: Report): Row[] {
  return presentRows({
    deliveries: formatDeliveries(report),
    undecided: report.interrupted?.isCutShort ? null : undecidedIn(report.runs),
    conflicts: formatConflicts(report),
    detections: formatDetections(report),
  });
}

/** A row for each label that has a text. */
export function presentRows(texts: Readonly<Record<string, string | null>>): Row[] {
  return Object.entries(texts).flatMap(([label, text]): Row[] => (text === null ? [] : [[label, text]]));
}

/** The nodes that were wrongly declared dead; null for none. */
export function formatAccused({ runs }: Report): string | null {
  const all = runs.flatMap(({ measurements }) => measurements.detection.alarms?.accused ?? []);
  const byNode = new Map<number, number>();
  for (const { node, falseDeaths } of all) byNode.set(node, (byNode.get(node) ?? 0) + falseDeaths);
  const named = [...byNode]
    .sort(([, a], [, b]) => b - a)
    .map(([node, count]) => `node ${node} (${countOf(count, "time")})`);
  const healthy = sumBy(all, ({ whileHealthy }) => whileHealthy);
  return all.length === 0 ? null : `${shortList(named, 3)}; ${countOf(healthy, "false death")} of healthy nodes`;
}

/** Suspicions and false deaths, of a protocol whose nodes report their views. */
export function suspicionRows({ runs }: Report): Row[] {
  const all = runs.flatMap(({ measurements }) => measurements.protocol?.views ?? []);
  const over = `summed over observers${runs.length > 1 ? " and seeds" : ""}`;
  const failed = sumBy(runs, ({ measurements }) => measurements.detection.falseDeaths ?? 0);
  if (failed > 0) return [["false deaths", `a live member was declared failed ${countOf(failed, "time")}, ${over}`]];
  if (all.length === 0) return [];
  const sum = (name: keyof ViewCounts) => sumBy(all, (views) => views[name]);
  if (sum("suspicions") + sum("falseDeaths") === 0) return [["suspicions", "no suspicion, no false death"]];
  const ofLive = sum("suspicions") === 0 ? "" : ` (${formatCount(sum("falseSuspicions"))} of live nodes)`;
  const counts = `${countOf(sum("suspicions"), "suspicion")}${ofLive}, ${countOf(sum("falseDeaths"), "false death")}`;
  return [["suspicions", `${counts}, ${over}`]];
}

export function faultRows(report: Report): Row[] {
  return faultLines(report).map((line): Row => ["fault", sentenceOf(line)]);
}

/** Keys with a line of their own. */
const maxRefusals = 3;

/** Values that a node's own store refused, in the first run that has any. */
export function refusalRows({ runs }: Report): Row[] {
  const run = runs.find(({ measurements }) => measurements.infos.refused.length > 0);
  const refused = run?.measurements.infos.refused ?? [];
  const seed = runs.length > 1 ? ` (seed ${run?.seed})` : "";
  const lines = refused.slice(0, maxRefusals).map(({ key, count, first }) => {
    const who = first === undefined ? "a node" : `node ${first.node}`;
    const when = first === undefined ? "" : ` at ${formatDuration(first.time)}`;
    const more = count > 1 ? `; ${countOf(count, "refusal")} of such keys in all` : "";
    return `${who} could not publish "${first?.key ?? key}"${when}${seed}: it held a value with a later time stamp${more}`;
  });
  return [...lines, ...andMore(refused, maxRefusals)].map((line) => ["refused", line]);
}

/** The components of all messages' bytes, which add up to their total. */
export function byteComponents({ bytes: { byComponent }, protocol }: Measurements): { name: string; bytes: number }[] {
  const { infos, stamps, identity, envelope } = byComponent;
  if (protocol?.isOpaque) return [{ name: "payload", bytes: envelope }];
  const parts = protocol?.parts ?? { stamps, identity };
  const inEnvelope = sum(Object.values(protocol?.parts ?? {}));
  return [["infos", infos] as const, ...Object.entries(parts), ["envelope", envelope - inEnvelope] as const].map(
    ([name, bytes]) => ({ name, bytes }),
  );
}

/** Membership, when it was complete and lost, in words. */
export function formatMembership({ membership, ...rest }: Measurements, isCutShort = false): string {
  const share = formatPercent(membershipShare({ membership, ...rest }) ?? 0);
  const { time, complete } = membership;
  const changes = membership.changes.filter(({ planned }, index, all) => !planned && !all[index - 1]?.planned);
  if (time === null) {
    if (isCutShort) return `${share} known so far`;
    const best = formatPercent(membership.series.reduce((most, point) => Math.max(most, point.share), 0));
    return `never complete: ${best === share ? "" : `at best ${best}, `}${share} known at the end`;
  }
  const down = membership.down === 0 ? "" : `; ${countOf(membership.down, "node")} down at the end`;
  const end = `${complete ? "" : `; not complete at the end (${share} known)`}${down}`;
  const start = `complete at ${formatDuration(time)}`;
  if (changes.length > 4) {
    const losses = changes.filter((change) => !change.complete).length;
    return `${start}, then lost ${countOf(losses, "time")}, last change at ${formatDuration(assertDefined(changes.at(-1)).time)}${end}`;
  }
  const events = changes.map((change) => `${change.complete ? "regained" : "lost"} at ${formatDuration(change.time)}`);
  return `${[start, ...events].join(", ")}${end}`;
}
