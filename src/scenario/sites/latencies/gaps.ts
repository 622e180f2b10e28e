import type { Duration } from "../../../kernel/time.ts";
import { formatDuration } from "../../../kernel/units.ts";
import { failAt, type TableRow } from "../../table/rows.ts";
import { show } from "../../written.ts";
import type { Sites } from "../settings.ts";
import { shorten } from "../shortest-paths.ts";
import type { WrittenLatencies } from "./cells.ts";

/** Fills in what the table leaves out, each with a remark. */
export function withoutGaps({ place, names, latency }: WrittenLatencies, within: Duration): Omit<Sites, "links"> {
  const remarks: string[] = [];
  const size = names.length;
  const filled = [...latency];
  const pairs = (size * (size - 1)) / 2;
  let silent = 0;
  let mirrored = 0;
  let unknown = 0;
  for (let from = 0; from < size; from++) {
    if (!latency[from * size + from]) {
      silent++;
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
  const ofPairs = `of ${pairs} ${pairs === 1 ? "pair" : "pairs"}`;
  const assuming = `assuming ${formatDuration(within)} one way`;
  if (silent > 0) remarks.push(`${silent} of ${size} sites have no latency between their own nodes; ${assuming}`);
  if (mirrored > 0) remarks.push(`${mirrored} ${ofPairs} with a latency one way only: the same for the other`);
  if (unknown > 0) {
    remarks.push(`${unknown} ${ofPairs} without a latency: that of the shortest path over other sites`);
    fillByShortestWays(filled, names, place);
  }
  return { names, latency: filled.map((value) => value ?? within), remarks };
}

function fillByShortestWays(latency: (Duration | undefined)[], names: readonly string[], place: TableRow): void {
  const size = names.length;
  const shortest = Float64Array.from(latency, (value) => value ?? Number.POSITIVE_INFINITY);
  shorten(shortest, size);
  for (const [pair, length] of shortest.entries()) latency[pair] ??= length;
  const unreached = latency.indexOf(Number.POSITIVE_INFINITY);
  if (unreached < 0) return;
  const [from, to] = [Math.floor(unreached / size), unreached % size].map((site) => show(names[site]));
  const problem = `there is no latency between ${from} and ${to}, nor any path over others`;
  failAt(place, 0, `${problem} (0, -1 and dashes are no values)`);
}
