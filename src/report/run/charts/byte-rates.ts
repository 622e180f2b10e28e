import { mean, sum } from "../../../kernel/sum.ts";
import { second } from "../../../kernel/time.ts";
import type { Measurements } from "../../../measure/measurements.ts";
import { median } from "../../../measure/stats/statistics.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { formatOn } from "../../charts/axis.ts";
import type { ChartAxis, Point } from "../../charts/picture.ts";

/** Mean bytes per second over runs, in steps: protobuf by component, and all that was on the wire. */
export type ByteRates = Readonly<Record<(typeof names)[number], readonly Point[]>>;

const names = ["infos", "stamps", "identity", "envelope", "wire"] as const;

/** The wire rate by what it was for, in the same steps. After the measured window, only `updates` goes on. */
export type CostRates = Readonly<Record<"updates" | "background" | "startUp", readonly Point[]>>;

type Bins = Measurements["bytes"]["perSecond"];
type Window = Partial<Pick<Scenario["measure"], "from" | "to">>;

/** More steps than this are narrower than they can be told apart: neighbouring bins are then taken together. */
const maxSteps = 300;

/** How wide a step has to be for all these runs. */
export function stepWidth(runs: readonly Measurements[]): number {
  return Math.max(
    ...runs.map(({ bytes: { perSecond }, dissemination: { keys, slowest } }) => {
      // Many updates that are some bins apart would draw a comb, so a step then holds one each.
      const gaps = slowest.slice(1).map(({ publishedAt }, index) => publishedAt - (slowest[index]?.publishedAt ?? 0));
      const bins = (keys && gaps.length >= 20 && Math.round((median(gaps) ?? 0) / perSecond.bin)) || 1;
      return perSecond.bin * bins * Math.ceil(perSecond.wire.length / bins / maxSteps);
    }),
  );
}

/** In steps of whole bins, about as wide as that; the last point is where the longest run ends. */
export function byteRates(runs: readonly Measurements[], width: number): ByteRates {
  const [infos = [], stamps = [], identity = [], envelope = [], wire = []] = names.map((name) =>
    meanRates(runs, width, (bins) => bins[name]),
  );
  return { infos, stamps, identity, envelope, wire };
}

/** Whether the runs can tell the bytes of updates from the rest, and have any. */
export function hasUpdateBytes(runs: readonly Measurements[]): boolean {
  const updates = runs.map(({ bytes }) => bytes.perSecond.updates);
  return updates.every(Boolean) && updates.some((bins) => bins?.some(Boolean));
}

/** A bin across an edge of the window is shared by time. */
export function costRates(runs: readonly Measurements[], width: number, { from, to }: Window): CostRates {
  const restIn = (start: number, end: number) =>
    meanRates(runs, width, ({ bin, wire, updates }, endTime) =>
      wire.map((bytes, index) => {
        const opens = Math.min(index * bin, endTime - 1);
        const closes = Math.min((index + 1) * bin, endTime);
        const share = Math.max(0, Math.min(closes, end) - Math.max(opens, start)) / (closes - opens);
        return share * (bytes - (updates?.[index] ?? 0));
      }),
    );
  return {
    updates: meanRates(runs, width, ({ wire, updates }) => wire.map((_, index) => updates?.[index] ?? 0)),
    background: restIn(from ?? 0, to ?? Infinity),
    startUp: restIn(0, from ?? 0),
  };
}

function meanRates(
  runs: readonly Measurements[],
  width: number,
  bytesOf: (bins: Bins, endTime: number) => readonly number[],
): Point[] {
  const all = runs.map((run) => stepsOf(run, bytesOf(run.bytes.perSecond, run.endTime), width));
  const longest = all.reduce((a, b) => (b.length > a.length ? b : a), []);
  return longest.map(({ x }, index) => ({ x, y: mean(all.flatMap((steps) => steps[index]?.y ?? [])) }));
}

function stepsOf({ endTime, bytes: { perSecond } }: Measurements, values: readonly number[], width: number): Point[] {
  const { bin } = perSecond;
  const together = Math.max(1, Math.round(width / bin));
  // A last step of a few nanoseconds would turn one message into gigabytes per second: it joins the one before.
  const whole = Math.max(1, Math.round(endTime / (together * bin)));
  const steps = Array.from({ length: values.length === 0 ? 0 : whole }, (_, step) => {
    const [from, to] = [step * together, step === whole - 1 ? values.length : (step + 1) * together];
    const bytes = sum(values.slice(from, to));
    const end = step === whole - 1 ? Math.max(endTime, from * bin + 1) : to * bin;
    return { x: from * bin, y: (bytes * second) / (end - from * bin) };
  });
  return [...steps, ...steps.slice(-1).map(({ y }) => ({ x: endTime, y }))];
}

/** The sum of rates in the same steps. */
export function totalOf([first = [], ...others]: readonly (readonly Point[])[]): Point[] {
  return first.map(({ x, y }, index) => ({ x, y: others.reduce((sum, points) => sum + (points[index]?.y ?? 0), y) }));
}

/** Payload bytes, all components. */
export function protobufRates({ infos, stamps, identity, envelope }: ByteRates): Point[] {
  return totalOf([infos, stamps, identity, envelope]);
}

/**
 * The end of an axis for rates that reach `measured` in the window and `highest` in all. A warm-up that would flatten
 * the rest is cut off, and `notes` says how high it goes.
 */
export function withoutWarmUp(measured: number, highest: number): { ends: Pick<ChartAxis, "max">; notes: string[] } {
  return measured > 0 && highest > 1.5 * measured
    ? { ends: { max: 1.2 * measured }, notes: [`cut off: a peak of ${formatOn("B/s", highest)} at start-up`] }
    : { ends: {}, notes: [] };
}

/** Without the last point, which only ends the last step. */
export function stepsFrom(points: readonly Point[], from: number): Point[] {
  return points.slice(0, -1).filter(({ x }) => x >= from);
}

export function peakOf(points: readonly Point[]): number {
  return points.reduce((peak, { y }) => Math.max(peak, y), 0);
}
