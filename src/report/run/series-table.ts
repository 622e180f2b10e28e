import { type Cell, nameWithUnit, type Table } from "../tables/table.ts";
import { measurementsOf } from "./chart-parts.ts";
import type { Report } from "./report.ts";

const parts = ["infos", "stamps", "identity", "envelope", "wire"] as const;

/**
 * The series over time, for other tools to draw: a row for each seed and bin of time. Time is the end of the bin; then
 * come the bytes sent in it, and the share of membership known and the connections open at its end.
 */
export function seriesTable(report: Report): Table {
  return {
    columns: [
      { name: "seed", type: "integer" },
      { name: nameWithUnit("time", "ns"), type: "integer" },
      ...parts.map((part) => ({ name: nameWithUnit(part, "B"), type: "integer" }) as const),
      { name: nameWithUnit("membership", "share"), type: "number" },
      { name: "connections", type: "integer" },
    ],
    rows: rowsOf(report),
  };
}

function* rowsOf(report: Report): Generator<Cell[]> {
  for (const [run, { endTime, bytes, membership, connections }] of measurementsOf(report).entries()) {
    const { bin } = bytes.perSecond;
    const seed = report.runs[run]?.seed ?? null;
    let known = 0;
    let open = 0;
    for (const index of bytes.perSecond.wire.keys()) {
      const time = Math.min(endTime, (index + 1) * bin);
      while ((membership.series[known]?.time ?? Number.POSITIVE_INFINITY) <= time) known++;
      while ((connections.series[open]?.time ?? Number.POSITIVE_INFINITY) <= time) open++;
      const sent = parts.map((part) => bytes.perSecond[part][index] ?? 0);
      const share = membership.series[known - 1]?.share ?? null;
      yield [seed, time, ...sent, share, connections.series[open - 1]?.open ?? 0];
    }
  }
}
