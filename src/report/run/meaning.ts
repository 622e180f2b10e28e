import { sumBy } from "../../kernel/sum.ts";
import { formatCount, formatDuration, formatPercent } from "../../kernel/units.ts";
import type { Measurements } from "../../measure/measurements.ts";
import { isCockroachRun } from "../../measure/measurements.ts";
import { median } from "../../measure/statistics.ts";
import { isCockroach, isProgram } from "../../scenario/protocol/settings.ts";
import { formatShortfall } from "../delivery.ts";
import { countOf } from "../format.ts";
import { causesOf, whyUnconverged } from "./causes.ts";
import { measurementsOf } from "./chart-parts.ts";
import type { Report } from "./report.ts";

/**
 * What the metrics of a run say, in a few sentences; the last one says why the cluster did not converge, if it did not.
 */
export function meaningOf(report: Report): string[] {
  return [...observationsOf(report), ...causesOf(report)];
}

export function observationsOf(report: Report): string[] {
  if (report.interrupted?.isCutShort) return describeBytes(report);
  return [...describeBytes(report), ...formatSpread(report), ...formatRecovery(measurementsOf(report))];
}

const components = {
  infos: "infos",
  stamps: "high-water stamps",
  identity: "addresses and cluster ids",
  envelope: "envelopes",
} as const;

/** What most bytes are for, and the setting that would save them where there is one. */
function describeBytes({ runs, scenario: { protocol } }: Report): string[] {
  const sum = (of: (bytes: Measurements["bytes"]) => number) => sumBy(runs, (run) => of(run.measurements.bytes));
  const total = sum((bytes) => bytes.total);
  if (total === 0) return ["No node sent anything."];
  if (!isCockroach(protocol)) {
    const kinds = Object.keys(runs[0]?.measurements.bytes.byKind ?? {});
    const bytesOf = (kind: string) => sum(({ byKind }) => byKind[kind]?.bytes ?? 0);
    const most = kinds.reduce((a, b) => (bytesOf(b) > bytesOf(a) ? b : a));
    if (isProgram(protocol))
      return [`${formatPercent(bytesOf(most) / total)} of the payload bytes went over ${most.toUpperCase()}.`];
    const ofKind =
      kinds.length > 1 ? `, and ${formatPercent(bytesOf(most) / total)} are in messages of kind \`${most}\`` : "";
    return [
      `${formatPercent(sum(({ byComponent }) => byComponent.infos) / total)} of the payload bytes are infos${ofKind}.`,
    ];
  }
  const names = ["infos", "stamps", "identity", "envelope"] as const;
  const shareOf = (name: (typeof names)[number]) => sum(({ byComponent }) => byComponent[name]) / total;
  const largest = names.reduce((a, b) => (shareOf(b) > shareOf(a) ? b : a));
  const first = `${formatPercent(shareOf(largest))} of the payload bytes are ${components[largest]}`;
  const changed = median(runs.flatMap(({ measurements }) => measurements.bytes.changedStamps ?? []));
  if (largest === "stamps" && protocol.highWaterStamps === "full" && changed !== null)
    return [`${first}; \`highWaterStamps: delta\` sends ${formatPercent(changed)} of them.`];
  const clients = sum(({ infosByKey }) => infosByKey.find(({ key }) => key === "gossip-clients")?.bytes ?? 0) / total;
  if (largest === "infos" && clients > shareOf("infos") / 2 && Number.isFinite(protocol.clientsInterval))
    return [
      `${first}, and ${formatPercent(clients)} say who is connected to whom; \`clientsInterval: off\` leaves those out.`,
    ];
  return [`${first}.`];
}

/** Where most updates did not spread, the times of the few that did would mislead. */
function formatSpread(report: Report): string[] {
  const shortfall = formatShortfall(report.runs, report.scenario.measure.deadline);
  // The cause of the shortfall states it, unless membership was incomplete as well.
  if (shortfall !== null) return whyUnconverged(report)?.includes(shortfall) ? [] : [`${shortfall}.`];
  const runs = measurementsOf(report);
  const published = sumBy(runs, ({ dissemination }) => dissemination.published);
  const complete = sumBy(runs, ({ dissemination }) => dissemination.complete);
  if (complete < published / 2)
    return [
      complete === 0
        ? "No update reached every node."
        : `Only ${formatCount(complete)} of ${countOf(published, "update")} reached every node.`,
    ];
  return [];
}

/** After which fault it took longest until membership was complete again. */
function formatRecovery(runs: readonly Measurements[]): string[] {
  const ended = runs.flatMap(({ faults }) =>
    faults.flatMap(({ words, recovery }) => (recovery === null ? [] : { words, ...recovery })),
  );
  const [first] = ended;
  if (first === undefined) return [];
  const cost = ({ connections }: typeof first) => connections ?? Number.POSITIVE_INFINITY;
  const worst = ended.reduce((a, b) => (cost(b) > cost(a) ? b : a));
  if (worst.connections === null) return [];
  if (runs[0]?.protocol?.views === null) return [];
  const what = isCockroachRun(runs[0]) ? "Connections" : "Views";
  if (worst.connections === 0) return [`No fault left ${what.toLowerCase()} unsettled after its end.`];
  return [
    `${what} settled ${formatDuration(worst.connections)} after the end of the ${worst.words}${ended.length > 1 ? ", the longest of all faults" : ""}.`,
  ];
}
