import { formatDuration } from "../../kernel/units.ts";
import type { Measurements } from "../../measure/measurements.ts";
import { median, quantile } from "../../measure/statistics.ts";
import type { Band, Curve, Look, Mark, Point } from "../charts/picture.ts";
import { colours } from "../charts/style.ts";
import { countOf } from "../format.ts";
import { visibleLine } from "../safe-text.ts";
import { formatSubject } from "../subject.ts";
import { formatClock } from "./real-time.ts";
import { countSeeds, type Report } from "./report.ts";

export function measurementsOf({ runs }: Pick<Report, "runs">): readonly Measurements[] {
  return runs.map((run) => run.measurements);
}

/** "thirteen-regions: bytes per node", the name cut where the whole would not fit on one line. */
export function headingOf({ scenario: { name } }: Report, shows: string): string {
  const room = 84 - shows.length;
  return `${name.length <= room ? name : `${name.slice(0, room - 1)}…`}: ${shows}`;
}

/** "195 nodes · seed 1 · 60 s of virtual time". */
export function runConditions(report: Report): string {
  const ends = measurementsOf(report).map(({ endTime }) => endTime);
  const [shortest, longest] = [Math.min(...ends), Math.max(...ends)].map(formatDuration);
  const time = shortest === longest ? longest : `${shortest} to ${longest}`;
  return `${countOf(report.scenario.cluster.nodes, "node")} · ${countSeeds(report)} · ${time} of ${formatClock(report)} · ${formatSubject([report.scenario])}`;
}

/** The curve of a single run, or those of several runs behind that of the median run. */
export function seedCurves(
  curves: readonly (readonly Point[])[],
  label: string,
  { scenario, runs }: Pick<Report, "scenario" | "runs">,
): Curve[] {
  const [only = []] = curves;
  const first = { kind: "steps" as const, look: { colour: colours.first }, width: 2.5, name: scenario.name };
  if (curves.length === 1) return [{ ...first, label: "", points: only }];
  return [
    ...curves.map(
      (points, index): Curve => ({
        label: "one seed each",
        name: `seed ${runs[index]?.seed}`,
        width: 1,
        points,
        kind: "steps",
        look: { colour: colours.one },
      }),
    ),
    { ...first, label: `${label}, median`, points: medianCurve(curves) },
  ];
}

/**
 * The median curve of several runs, for growing shares: at each change of any run (thinned to about a thousand points),
 * the share that half of the runs have reached. So it reaches each share at the median of the runs' times.
 */
export function medianCurve(curves: readonly (readonly Point[])[]): Point[] {
  if (curves.length === 1) return [...(curves[0] ?? [])];
  const places = [...new Set(curves.flatMap((curve) => curve.map(({ x }) => x)))].sort((a, b) => a - b);
  const every = Math.max(1, Math.ceil(places.length / 1000));
  // All curves are read from left to right once.
  const next = curves.map(() => 0);
  return places.flatMap((x, index) => {
    const values = curves.map((curve, run) => {
      let at = next[run] ?? 0;
      for (; (curve[at]?.x ?? Number.POSITIVE_INFINITY) <= x; at++);
      next[run] = at;
      return curve[at - 1]?.y ?? 0;
    });
    if (index % every !== 0 && index < places.length - 1) return [];
    return {
      x,
      y:
        quantile(
          values.sort((a, b) => b - a),
          50,
        ) ?? 0,
    };
  });
}

/** When runs reached something, if half of them did: the median, with a word on those that did not. */
export function markAt(times: readonly (number | null)[], what: string, look: Partial<Look> = {}): Mark[] {
  const never = times.filter((time) => time === null).length;
  const time = median(times.map((time) => time ?? Number.POSITIVE_INFINITY));
  if (time === null || time === Number.POSITIVE_INFINITY) return [];
  const among = times.length > 1 ? ` (median${never > 0 ? `, ${never} never` : ""})` : "";
  return [{ x: time, label: `${what} ${formatDuration(time)}${among}`, kind: "line", ...look }];
}

/** More than these are named together. */
const maxNamed = 4;

/** The faults that hit every run alike; one that never ended reaches to `end`. */
export function faultBands([first, ...others]: readonly Measurements[], end = first?.endTime ?? 0): Band[] {
  const shared = (first?.faults ?? []).filter(({ from, words }) =>
    others.every(({ faults }) => faults.some((fault) => fault.from === from && fault.words === words)),
  );
  return shared.map(({ from, to, words }, index) => ({
    from,
    to: to ?? Math.max(from, end),
    label:
      shared.length > maxNamed ? (index === 0 ? `${shared.length} faults, first: ${words}` : "") : nameOf(words, to),
  }));
}

function nameOf(words: string, to: number | null): string {
  const short = withShortNames(words, 70);
  return to === null ? `${short}, for good` : short;
}

/** Long names lose as much of their middle as they must, so that each can still be told from the others. */
function withShortNames(words: string, maxLength: number): string {
  const fitting = [32, 24, 20, 16, 12].map((room) =>
    words.replace(/[^\s,:]+/g, (name) =>
      name.length <= room ? name : `${name.slice(0, room / 2)}…${name.slice(1 - room / 2)}`,
    ),
  );
  const text = [words, ...fitting].find(({ length }) => length <= maxLength);
  return text ?? visibleLine(fitting.at(-1) ?? words, maxLength);
}
