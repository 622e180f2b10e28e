import type { Time } from "../../kernel/time.ts";
import type { ColumnName } from "../../measure/recording/recording.ts";
import type { RunModel } from "./run-model.ts";

/** The earliest moment at which two recordings are not the same; null when they are. */
export function firstDifferenceTime(a: RunModel, b: RunModel): Time | null {
  const times = [
    ...tables.map(([time, ...columns]) => firstUnequalRow(a, b, time, columns)),
    firstUnequalFrame(a, b),
    ...linkEnds(a, b),
  ];
  const first = Math.min(...times);
  return Number.isFinite(first) ? first : null;
}

const tables: readonly (readonly [time: ColumnName, ...columns: ColumnName[]])[] = [
  ["lifeTime", "lifeNode", "lifeState"],
  ["knownTime", "knownNode", "knownCount"],
  ["linkDialled", "linkClient", "linkServer"],
];

function firstUnequalRow(a: RunModel, b: RunModel, time: ColumnName, columns: readonly ColumnName[]): Time {
  const [timesA, timesB] = [a.column(time), b.column(time)];
  const length = Math.max(timesA.length, timesB.length);
  for (let row = 0; row < length; row++) {
    if ([time, ...columns].every((name) => a.column(name)[row] === b.column(name)[row])) continue;
    return Math.min(timesA[row] ?? Number.POSITIVE_INFINITY, timesB[row] ?? Number.POSITIVE_INFINITY);
  }
  return Number.POSITIVE_INFINITY;
}

/** Connections that were dialled alike may open and end at other times. */
function linkEnds(a: RunModel, b: RunModel): Time[] {
  return a.links.flatMap((link, index) => {
    const other = b.links[index];
    if (other === undefined || other.dialled !== link.dialled || other.client !== link.client) return [];
    return [
      ...(link.opened === other.opened ? [] : [Math.min(link.opened, other.opened)]),
      ...(link.ended === other.ended ? [] : [Math.min(link.ended, other.ended)]),
    ];
  });
}

/** Traffic is known by frames only: the end of the first one that differs. */
function firstUnequalFrame(a: RunModel, b: RunModel): Time {
  const frame = Math.max(a.header.frame, b.header.frame);
  const sums = (run: RunModel) => {
    const summed: number[] = [];
    for (const [index, bytes] of run.totalByFrame.entries()) {
      const place = Math.floor((index * run.header.frame) / frame);
      summed[place] = (summed[place] ?? 0) + bytes;
    }
    return summed;
  };
  const [sumsA, sumsB] = [sums(a), sums(b)];
  const first = sumsA.findIndex((bytes, index) => bytes !== sumsB[index]);
  return first < 0 ? Number.POSITIVE_INFINITY : (first + 1) * frame;
}
