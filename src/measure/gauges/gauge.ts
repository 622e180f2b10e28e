import type { Duration, Time } from "../../kernel/time.ts";
import type { GaugeSettings } from "../../scenario/metrics/gauge-settings.ts";
import { formatHolders } from "../states/difference.ts";
import { NodeValues } from "./node-values.ts";

export interface GaugeMeasurement extends Omit<GaugeSettings, "nodes"> {
  /** The time from which every live node stayed within the tolerance, or null if they were not within it at the end. */
  readonly time: Time | null;
  /** The number of live nodes without a value at the end. */
  readonly silent: number;
  /** Which nodes ended with which values, in words; absent if the gauge converged. */
  readonly holders?: string;
  /** The values over time as steps, which are exact at the end of each bin and of the run. */
  readonly series: readonly GaugePoint[];
}

/** A gauge's statistics at one time, over the live nodes that have a value. They are null if none has. */
export interface GaugePoint {
  readonly time: Time;
  readonly min: number | null;
  readonly median: number | null;
  readonly max: number | null;
}

/** Between the ends of bins, each point is later than the last by this factor: under 2,000 in the longest run. */
const spacing = 1.02;

/** The values of one gauge. A moment is judged once it is over, so nodes that change together never disagree. */
export class Gauge {
  readonly #settings: GaugeSettings;
  readonly #bin: Duration;
  readonly #covered: ReadonlySet<number> | null;
  readonly #live = new Set<number>();
  /** The last value that each node set, even if it is down with its memory kept. */
  readonly #latest = new Map<number, number>();
  readonly #values: NodeValues;
  readonly #series: GaugePoint[] = [];
  #now: Time = 0;
  #sampledAt: Time = 0;
  #since: Time | null = null;

  constructor(settings: GaugeSettings, { nodes, bin }: { readonly nodes: number; readonly bin: Duration }) {
    this.#settings = settings;
    this.#bin = bin;
    this.#covered = settings.nodes && new Set(settings.nodes);
    this.#values = new NodeValues(nodes);
  }

  set(time: Time, node: number, value: number): void {
    this.#advance(time);
    this.#latest.set(node, value);
    if (this.#live.has(node)) this.#values.set(node, value);
  }

  setLive(time: Time, node: number, isLive: boolean): void {
    if (this.#covered?.has(node) === false) return;
    this.#advance(time);
    if (isLive) this.#live.add(node);
    else this.#live.delete(node);
    this.#values.set(node, isLive ? (this.#latest.get(node) ?? Number.NaN) : Number.NaN);
  }

  /** The gauge's result, which may be asked for only after the run. */
  measurement(): GaugeMeasurement {
    this.#advance(Infinity);
    const { nodes: _, ...settings } = this.#settings;
    const silent = this.#live.size - this.#values.count;
    const hasFailed = this.#since === null && this.#values.count > 0;
    return {
      ...settings,
      time: this.#since,
      silent,
      ...(hasFailed && { holders: this.#holders() }),
      series: this.#series,
    };
  }

  /** Says which nodes hold which values. The furthest from the median come first, since only a few are named. */
  #holders(): string {
    const median = this.#values.median();
    const distance = (value: number) => (Number.isFinite(value) ? Math.abs(value - median) : Number.MAX_VALUE);
    const ends = [...this.#live].map((node) => ({ node, value: this.#latest.get(node) ?? Number.NaN }));
    ends.sort((a, b) => distance(b.value) - distance(a.value) || a.node - b.node);
    return formatHolders(
      ends.map(({ node, value }) => [
        node,
        Number.isFinite(value) ? String(Number(value.toPrecision(12))) : "no value",
      ]),
    );
  }

  #advance(time: Time): void {
    const now = this.#now;
    if (time <= now) return;
    this.#since = this.#isConverged() ? (this.#since ?? now) : null;
    if (time > Math.min(spacing * this.#sampledAt, Math.ceil(now / this.#bin) * this.#bin)) this.#sample(now);
    this.#now = time;
  }

  #isConverged(): boolean {
    const { count, min, max } = this.#values;
    const { tolerance, isRelative, target } = this.#settings;
    if (count === 0 || count < this.#live.size) return false;
    const error = target === null ? max - min : Math.max(max - target, target - min);
    return error <= tolerance * (isRelative ? Math.abs(target ?? Math.max(max, -min)) : 1);
  }

  #sample(time: Time): void {
    const values = this.#values;
    const point = values.count === 0 ? noGaugeValues : { min: values.min, median: values.median(), max: values.max };
    const { min, median, max } = this.#series.at(-1) ?? noGaugeValues;
    if (point.min !== min || point.median !== median || point.max !== max) this.#series.push({ time, ...point });
    this.#sampledAt = time;
  }
}

export const noGaugeValues = { min: null, median: null, max: null };

export function finalValues({ series }: GaugeMeasurement): Omit<GaugePoint, "time"> {
  const { min, median, max } = series.at(-1) ?? noGaugeValues;
  return { min, median, max };
}
