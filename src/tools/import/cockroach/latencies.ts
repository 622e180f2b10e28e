import { millisecond } from "../../../kernel/time.ts";
import { padCells } from "../../../report/text-table.ts";
import type { ObservedCluster } from "./cluster.ts";
import { regionOf } from "./localities.ts";
import type { Places } from "./places.ts";
import { comment } from "./yaml-text.ts";

/** Milliseconds, there and back: within a place, between places of a region, and between regions. */
const assumed = { near: 0.2, region: 1, far: 60 } as const;

type Distance = keyof typeof assumed;

/** The lines below `sites:`. Latencies are the medians of what nodes have measured, and assumed where they have not. */
export function siteLines(places: Places, { nodes, roundTrips }: ObservedCluster): string[] {
  const { names, assumptions } = places;
  const siteOf = new Map(nodes.map(({ id }, index) => [id, places.siteOf[index] ?? 0]));
  const measured = new Map<string, number[]>();
  for (const { from, to, duration } of roundTrips) {
    const pair = pairOf(siteOf.get(from) ?? 0, siteOf.get(to) ?? 0);
    measured.getOrInsert(pair, []).push(duration / millisecond);
  }
  const notes = assumptions.map(comment);
  if (names.length === 1) {
    const rtt = medianOf(measured.get(pairOf(0, 0)) ?? []);
    const source =
      rtt === null ? "assumed: all nodes are in one place" : "Half the median of the round trips that were measured.";
    return [...notes, comment(source), `latency: ${rounded((rtt ?? assumed.near) / 2)} ms`];
  }
  const guessed = new Set<Distance>();
  const cell = (from: number, to: number) => {
    const rtt = medianOf(measured.get(pairOf(from, to)) ?? []);
    if (rtt !== null) return String(rounded(rtt));
    const distance = distanceOf(places, from, to);
    guessed.add(distance);
    return String(assumed[distance]);
  };
  const rows = [["ms", ...names], ...names.map((name, from) => [name, ...names.map((_, to) => cell(from, to))])];
  return [...notes, ...sourceOfLatencies(guessed, measured.size > 0), "table: |", ...aligned(rows)];
}

const distances: Readonly<Record<Distance, string>> = {
  near: "in one place",
  region: "between places of a region",
  far: "between regions",
};

function sourceOfLatencies(guessed: ReadonlySet<Distance>, isMeasured: boolean): string[] {
  const source = isMeasured ? ["# Round trips in milliseconds: the medians of what was measured."] : [];
  if (guessed.size === 0) return source;
  const values = (Object.keys(distances) as Distance[]).filter((each) => guessed.has(each));
  return [
    ...source,
    `# assumed: ${isMeasured ? "elsewhere " : ""}round trips of ${values.map((each) => `${assumed[each]} ms ${distances[each]}`).join(", ")}.`,
    "# Put in what ping measures; the cluster's Network Latency page has it too.",
  ];
}

function distanceOf({ localities }: Places, from: number, to: number): Distance {
  if (from === to) return "near";
  const [a, b] = [localities[from] ?? [], localities[to] ?? []];
  return regionOf(a) === regionOf(b) ? "region" : "far";
}

/** There and back take the same time. */
function pairOf(a: number, b: number): string {
  return a < b ? `${a} ${b}` : `${b} ${a}`;
}

function medianOf(values: readonly number[]): number | null {
  return values.toSorted((a, b) => a - b)[values.length >> 1] ?? null;
}

function rounded(milliseconds: number): number {
  return Number(milliseconds.toPrecision(3));
}

function aligned(rows: readonly (readonly string[])[]): string[] {
  return padCells("l".padEnd(rows[0]?.length ?? 0, "r"), rows).map((row) => `  ${row.join(", ")}`);
}
