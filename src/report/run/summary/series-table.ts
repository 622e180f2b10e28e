import { sum } from "../../../kernel/sum.ts";
import { type Cell, nameWithUnit, type Table } from "../../tables/table.ts";
import type { Report } from "../report.ts";
import { gaugeNamesOf, gaugeOf } from "./gauge-rows.ts";

const parts = ["infos", "stamps", "identity", "envelope", "wire"] as const;
const ofGauge = ["min", "median", "max"] as const;

/**
 * The series over time, for other tools to draw: a row for each seed and bin of time. Time is the end of the bin; then
 * come the bytes sent in it, and the share of membership known, the connections open and the gauges at its end.
 */
export function seriesTable(report: Report): Table {
  return {
    columns: [
      { name: "seed", type: "integer" },
      { name: nameWithUnit("time", "ns"), type: "integer" },
      ...parts.map((part) => ({ name: nameWithUnit(part, "B"), type: "integer" }) as const),
      { name: nameWithUnit("membership", "share"), type: "number" },
      { name: "connections", type: "integer" },
      ...gaugeNamesOf(report.runs).flatMap((name) =>
        ofGauge.map((part) => ({ name: `gauge.${name}.${part}`, type: "number" }) as const),
      ),
    ],
    rows: rowsOf(report),
  };
}

function* rowsOf({ runs }: Report): Generator<Cell[]> {
  const names = gaugeNamesOf(runs);
  for (const run of runs) {
    const { endTime, bytes, membership, connections } = run.measurements;
    const [known, open] = [stepReader(membership.series), stepReader(connections.series)];
    const gauges = names.map((name) => stepReader(gaugeOf(run, name)?.series ?? []));
    // What is sent at the very end of the run may lie in a bin of length 0, which the last row absorbs.
    const rows = Math.min(bytes.perSecond.wire.length, Math.max(1, Math.ceil(endTime / bytes.perSecond.bin)));
    for (let index = 0; index < rows; index++) {
      const time = Math.min(endTime, (index + 1) * bytes.perSecond.bin);
      const sent = parts.map((part) =>
        sum(bytes.perSecond[part].slice(index, index + 1 < rows ? index + 1 : undefined)),
      );
      const values = gauges.flatMap((at) => ofGauge.map((part) => at(time)?.[part] ?? null));
      yield [run.seed, time, ...sent, known(time)?.share ?? null, open(time)?.open ?? 0, ...values];
    }
  }
}

/** Returns the latest step at each of a rising sequence of times. */
function stepReader<Step extends { readonly time: number }>(
  steps: readonly Step[],
): (time: number) => Step | undefined {
  let next = 0;
  return (time) => {
    while ((steps[next]?.time ?? Number.POSITIVE_INFINITY) <= time) next++;
    return steps[next - 1];
  };
}
