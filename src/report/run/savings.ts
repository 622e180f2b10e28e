import { sumBy } from "../../kernel/sum.ts";
import { formatPercent } from "../../kernel/units.ts";
import type { Measurements } from "../../measure/measurements.ts";
import { median } from "../../measure/statistics.ts";
import { isCockroach } from "../../scenario/protocol/settings.ts";
import type { Report } from "./report.ts";

/** A sentence on the setting that would save the largest part of the bytes; none if there is no such setting. */
export function savingsOf({ runs, scenario: { protocol } }: Report): string[] {
  const sum = (of: (bytes: Measurements["bytes"]) => number) => sumBy(runs, (run) => of(run.measurements.bytes));
  const total = sum((bytes) => bytes.total);
  if (total === 0 || !isCockroach(protocol)) return [];
  const names = ["infos", "stamps", "identity", "envelope"] as const;
  const shareOf = (name: (typeof names)[number]) => sum(({ byComponent }) => byComponent[name]) / total;
  const largest = names.reduce((a, b) => (shareOf(b) > shareOf(a) ? b : a));
  const changed = median(runs.flatMap(({ measurements }) => measurements.bytes.changedStamps ?? []));
  if (largest === "stamps" && protocol.highWaterStamps === "full" && changed !== null)
    return [
      `${formatPercent(shareOf("stamps"))} of the payload bytes are high-water stamps; \`highWaterStamps: delta\` sends ${formatPercent(changed)} of them.`,
    ];
  const clients = sum(({ infosByKey }) => infosByKey.find(({ key }) => key === "gossip-clients")?.bytes ?? 0) / total;
  if (largest === "infos" && clients > shareOf("infos") / 2 && Number.isFinite(protocol.clientsInterval))
    return [
      `${formatPercent(clients)} of the payload bytes say who is connected to whom; \`clientsInterval: off\` leaves those out.`,
    ];
  return [];
}
