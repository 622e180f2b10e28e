import type { Duration, Time } from "../../kernel/time.ts";
import { UserError } from "../../kernel/user-error.ts";
import { defaultGauge, type GaugeSettings } from "../../scenario/metrics/gauge-settings.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Probe } from "../../simulation/trace.ts";
import { formatHolders } from "../states/difference.ts";
import { followLiveness } from "../world/liveness.ts";
import { type GaugeMeasurement, type GaugePoint, noGaugeValues } from "./gauge.ts";

/** The most gauges in a run. Each gets a chart, and a run with more probably has node ids or keys in their names. */
const maxGauges = 16;

/** Follows the gauges that the scenario names, and any other that a node sets. */
export function gaugesProbe({ cluster, measure }: Scenario): Probe & { measurement(): GaugeMeasurement[] } {
  const size = { nodes: cluster.nodes.length, bin: measure.bin };
  const gauges = new Map(measure.gauges?.map((settings) => [settings.name, new Gauge(settings, size)]));
  let excess: string | undefined;

  const liveness = followLiveness(
    (time, node, isLive) => {
      for (const gauge of gauges.values()) gauge.setLive(time, node, isLive);
    },
    (time, node) => {
      for (const gauge of gauges.values()) gauge.set(time, node, Number.NaN);
    },
  );
  const add = (time: Time, name: string): Gauge => {
    const gauge = new Gauge({ name, ...defaultGauge }, size);
    for (let node = 1; node <= size.nodes; node++) if (liveness.isLive(node)) gauge.setLive(time, node, true);
    gauges.set(name, gauge);
    return gauge;
  };

  return {
    ...liveness,
    gauged(time, node, name, value) {
      // A probe must not throw into the user's code, which might swallow the error.
      if (gauges.size >= maxGauges && !gauges.has(name)) excess ??= name;
      else (gauges.get(name) ?? add(time, name)).set(time, node, value);
    },
    measurement() {
      if (excess !== undefined)
        throw new UserError(
          `gauge: "${excess}" exceeds the limit of ${maxGauges} gauges; use the same name on every node`,
        );
      return [...gauges.values()].map((gauge) => gauge.measurement()).sort((a, b) => (a.name < b.name ? -1 : 1));
    },
  };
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

/** Holds a number for some of the nodes. A segment tree keeps the extremes current in logarithmic time. */
class NodeValues {
  /** How many nodes have a value. */
  count = 0;
  /** Node n is the leaf at `#leaves + n`, and the root is at 1. */
  readonly #leaves: number;
  readonly #low: Float64Array;
  readonly #high: Float64Array;

  constructor(nodes: number) {
    this.#leaves = nodes + 1;
    this.#low = new Float64Array(2 * this.#leaves).fill(Infinity);
    this.#high = new Float64Array(2 * this.#leaves).fill(-Infinity);
  }

  get min(): number {
    return this.#low[1] as number;
  }

  get max(): number {
    return this.#high[1] as number;
  }

  /** The median, or the lower of two middle values. Nodes without a value sort last. */
  median(): number {
    return this.#low.slice(this.#leaves).sort()[(this.count - 1) >> 1] as number;
  }

  /** Sets a node's value, or removes it if `value` is not finite. */
  set(node: number, value: number): void {
    const [low, high, isSet] = [this.#low, this.#high, Number.isFinite(value)];
    const leaf = this.#leaves + node;
    this.count += Number(isSet) - Number(Number.isFinite(low[leaf]));
    low[leaf] = isSet ? value : Infinity;
    high[leaf] = isSet ? value : -Infinity;
    for (let at = leaf >> 1; at > 0; at >>= 1) {
      low[at] = Math.min(low[2 * at] as number, low[2 * at + 1] as number);
      high[at] = Math.max(high[2 * at] as number, high[2 * at + 1] as number);
    }
  }
}
