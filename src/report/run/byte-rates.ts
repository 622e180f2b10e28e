import { mean, sum } from "../../kernel/sum.ts";
import { second } from "../../kernel/time.ts";
import type { Measurements } from "../../measure/measurements.ts";
import type { Point } from "../charts/picture.ts";

/** Mean bytes per second over runs, in steps: protobuf by component, and all that was on the wire. */
export type ByteRates = Readonly<Record<(typeof names)[number], readonly Point[]>>;

const names = ["infos", "stamps", "identity", "envelope", "wire"] as const;

/** More steps than this are narrower than they can be told apart: neighbouring bins are then taken together. */
const maxSteps = 300;

/** How wide a step has to be for all these runs. */
export function stepWidth(runs: readonly Measurements[]): number {
  return Math.max(
    ...runs.map(({ bytes: { perSecond } }) => perSecond.bin * Math.ceil(perSecond.wire.length / maxSteps)),
  );
}

/** In steps of whole bins, about as wide as that; the last point is where the longest run ends. */
export function byteRates(runs: readonly Measurements[], width: number): ByteRates {
  const ratesOf = (name: (typeof names)[number]): Point[] => {
    const all = runs.map((run) => stepsOf(run, name, width));
    const longest = all.reduce((a, b) => (b.length > a.length ? b : a), []);
    return longest.map(({ x }, index) => {
      const rates = all.flatMap((steps) => steps[index]?.y ?? []);
      return { x, y: mean(rates) };
    });
  };
  const [infos = [], stamps = [], identity = [], envelope = [], wire = []] = names.map(ratesOf);
  return { infos, stamps, identity, envelope, wire };
}

function stepsOf(
  { endTime, bytes: { perSecond } }: Measurements,
  name: (typeof names)[number],
  width: number,
): Point[] {
  const { bin } = perSecond;
  const together = Math.max(1, Math.round(width / bin));
  const values = perSecond[name];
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

/** Payload bytes, all components. */
export function protobufRates({ infos, stamps, identity, envelope }: ByteRates): Point[] {
  const others = [stamps, identity, envelope];
  return infos.map(({ x, y }, index) => ({ x, y: others.reduce((sum, points) => sum + (points[index]?.y ?? 0), y) }));
}

export function peakOf(points: readonly Point[]): number {
  return points.reduce((peak, { y }) => Math.max(peak, y), 0);
}
