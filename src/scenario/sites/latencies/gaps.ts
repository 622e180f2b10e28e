import type { Duration } from "../../../kernel/time.ts";
import { formatDuration } from "../../../kernel/units.ts";
import { ScenarioError } from "../../scenario-error.ts";
import { placeOfField, type TableRow } from "../../table/rows.ts";
import { show } from "../../written.ts";
import type { Sites } from "../settings.ts";
import type { WrittenLatencies } from "./cells.ts";

/** Fills in what the table leaves out, each with a remark. */
export function withoutGaps({ place, names, latency }: WrittenLatencies, within: Duration): Omit<Sites, "links"> {
  const remarks: string[] = [];
  const size = names.length;
  const filled = [...latency];
  const pairs = (size * (size - 1)) / 2;
  const silent: number[] = [];
  let mirrored = 0;
  let unknown = 0;
  for (let from = 0; from < size; from++) {
    if (!latency[from * size + from]) {
      silent.push(from);
      filled[from * size + from] = within;
    }
    for (let to = 0; to < from; to++) {
      const [there, back] = [latency[from * size + to], latency[to * size + from]];
      if (there === undefined && back === undefined) unknown++;
      else if (there === undefined || back === undefined) mirrored++;
      filled[from * size + to] = there ?? back;
      filled[to * size + from] = back ?? there;
    }
  }
  if (silent.length > 0) {
    remarks.push(
      `${silent.length} of ${size} sites have no latency between their own nodes; assuming ${formatDuration(within)} one way`,
    );
  }
  if (mirrored > 0)
    remarks.push(
      `${mirrored} of ${pairs} ${pairs === 1 ? "pair" : "pairs"} with a latency one way only: the same for the other`,
    );
  if (unknown > 0) {
    remarks.push(
      `${unknown} of ${pairs} ${pairs === 1 ? "pair" : "pairs"} without a latency: that of the shortest path over other sites`,
    );
    fillByShortestWays(filled, names, place);
  }
  return { names, latency: filled.map((value) => value ?? within), remarks };
}

/** Puts the shortest path over other sites where nothing is known (Floyd 1962). */
function fillByShortestWays(latency: (Duration | undefined)[], names: readonly string[], place: TableRow): void {
  const size = names.length;
  const shortest = Float64Array.from(latency, (value) => value ?? Number.POSITIVE_INFINITY);
  const at = (from: number, to: number): number => shortest[from * size + to] ?? Number.POSITIVE_INFINITY;
  for (let over = 0; over < size; over++) {
    for (let from = 0; from < size; from++) {
      const first = at(from, over);
      if (from === over || first === Number.POSITIVE_INFINITY) continue;
      for (let to = 0; to < size; to++) {
        if (to !== over && first + at(over, to) < at(from, to)) shortest[from * size + to] = first + at(over, to);
      }
    }
  }
  for (const [index, value] of latency.entries()) {
    if (value !== undefined) continue;
    const found = shortest[index] ?? Number.POSITIVE_INFINITY;
    const [from, to] = [names[Math.floor(index / size)], names[index % size]];
    if (!Number.isFinite(found)) {
      throw new ScenarioError(
        placeOfField(place, 0),
        `there is no latency between ${show(from)} and ${show(to)}, nor any path over others (0, -1 and dashes are no values)`,
      );
    }
    latency[index] = found;
  }
}
