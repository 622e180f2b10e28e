import { sumBy } from "../../kernel/sum.ts";
import { type Duration, second, type Time } from "../../kernel/time.ts";
import type { PeriodicTraffic, Timing } from "../../protocols/timing.ts";
import { isCockroach } from "../protocol/settings.ts";
import type { Scenario } from "../scenario.ts";
import { type Volume, volumesOf } from "../workload/volume.ts";
import { lateItems } from "./late-publishers.ts";
import { hasOwnCode } from "./warm-up.ts";

/** Periodic traffic, with its estimated share of all traffic. */
export interface TrafficSource extends PeriodicTraffic {
  readonly share: number;
}

/** What a scenario says, before it runs, about when its traffic is regular. */
export interface Rhythm {
  readonly sources: readonly TrafficSource[];
  /** They add only to the wire bytes. Empty without any. */
  readonly heartbeats: readonly TrafficSource[];
  /** Whether the user's code runs, which may have periods of its own. */
  readonly hasUnknownTimers: boolean;
  /** The items of the workload that are large enough to change the rate. */
  readonly openings: readonly Opening[];
}

/** How an item of the workload begins. */
export interface Opening {
  readonly keys: readonly string[];
  readonly at: Time;
  /**
   * The rate is regular `lingers` after the last delivery of its updates up to `until`. Null if it is regular at once.
   */
  readonly transient: { readonly until: Time; readonly lingers: Duration; readonly isOneOff: boolean } | null;
}

/** When an opening should be over, in a cluster that spreads an update within `delivery`. */
export function expectedEnd({ at, transient }: Opening, delivery: Duration): Time {
  return transient ? transient.until + delivery + transient.lingers : at;
}

/** The openings whose first updates are not all published by `end`. */
export function openingsCutAt({ openings }: Rhythm, end: Time): Opening[] {
  return openings.filter(({ transient }) => transient !== null && transient.until >= end);
}

/** No shorter window counts as steady. */
export const minSteadyLength = 4 * second;

/** A ping, its answer and their acknowledgements. */
const heartbeatBytes = 300;
/** About what an update costs beside its value: key, stamps and headers. */
const updateOverhead = 200;
/** Traffic with a smaller share need not be seen for a whole period. */
const minShare = 0.1;
/** The share of a rate by which incomplete periods may distort it. */
export const maxError = 0.08;
/** The mean of so many random intervals or sizes is within about 7 % of the true mean. */
const randomSample = 200;

/** About what one round of an item's updates costs on one link. */
function bytesPerRound({ count, size }: Pick<Volume, "count" | "size">): number {
  return count * (size + updateOverhead);
}

export function rhythmOf(scenario: Scenario, timing: Timing): Rhythm {
  const volumes = volumesOf(scenario.workload);
  const periodic = [...timing.periodic, ...volumes.flatMap(trafficOf)].filter(
    ({ period }) => period > 0 && Number.isFinite(period),
  );
  const total = sumBy(periodic, ({ updates, period }) => (updates ? bytesPerRound(updates) / period : 0));
  const matters = (volume: Volume) => bytesPerRound(volume) / (volume.every ?? 10 * second) > (total * minShare) / 2;
  const late = scenario.warmup === undefined ? [] : lateItems(scenario);
  const items = [...scenario.workload, ...late].filter((item) => "infos" in item);
  return {
    sources: periodic.map((one) => ({
      ...one,
      share: one.updates ? bytesPerRound(one.updates) / one.period / total : 1,
    })),
    heartbeats: heartbeatsIn(scenario, total),
    hasUnknownTimers: hasOwnCode(scenario),
    openings: items.flatMap((item) =>
      volumesOf([item])
        .filter(matters)
        .map((volume) => ({
          keys: item.infos.map(({ key }) => key),
          at: item.at,
          transient: transientOf(volume, scenario, timing),
        })),
    ),
  };
}

function transientOf(
  { at, every, phases, ttl, burstLength }: Volume,
  { protocol, warmup }: Scenario,
  { sendsOnce }: Timing,
): Opening["transient"] {
  // Other protocols may send all that a node holds again and again, so their traffic grows until every key exists.
  const resends = !isCockroach(protocol);
  if (every === null) return { until: at + burstLength, lingers: resends ? ttl : 0, isOneOff: true };
  if (resends) return { until: at + (phases > 1 && !sendsOnce ? every : 0), lingers: 0, isOneOff: false };
  // In an idle cluster, traffic builds up for as long as one update takes. The end of the first period shows how long.
  return warmup === undefined ? null : { until: at + every, lingers: -every, isOneOff: false };
}

/** They are most of an idle cluster's wire bytes. `others` is the rate of all other traffic on one link. */
function heartbeatsIn({ protocol, network }: Scenario, others: number): TrafficSource[] {
  const period = network.keepalive.heartbeat;
  if (!isCockroach(protocol) || !Number.isFinite(period) || network.transport.kind === "none") return [];
  return [{ name: "heartbeats", period, share: heartbeatBytes / (heartbeatBytes + others * period) }];
}

function trafficOf({ key, every, count, size, phases, isRandom }: Volume): PeriodicTraffic[] {
  if (every === null) return [];
  const name = `the workload's ${JSON.stringify(key)}`;
  if (!isRandom) return [{ name, period: every, updates: { count, size }, phases }];
  const rounds = Math.ceil(randomSample / count);
  return [{ name, period: rounds * every, updates: { count: rounds * count, size }, phases: randomSample }];
}

/** The share by which a rate over `length` may be off, because a period of this source is cut short. */
function errorOf({ period, share, phases = 1 }: TrafficSource, length: Duration): number {
  if (length % period === 0) return 0;
  const cut = period / length;
  return share * (phases === 1 ? cut : Math.min(cut / 2, Math.sqrt(cut)) / Math.sqrt(phases));
}

/** The slowest source that a window of this length misrepresents; undefined if it does justice to all. */
export function misfit(sources: readonly TrafficSource[], length: Duration): TrafficSource | undefined {
  return sources
    .filter((source) => (source.share >= minShare && length < source.period) || errorOf(source, length) > maxError)
    .sort((a, b) => b.period - a.period)[0];
}

/**
 * The window of whole bins, up to `room`, that fits all sources best: whole periods before length. Null if none fits.
 */
export function bestFit(sources: readonly TrafficSource[], room: Duration, bin: Duration): Duration | null {
  let best: { readonly length: Duration; readonly error: number } | null = null;
  for (let length = Math.floor(room / bin) * bin; length > (best === null ? 0 : 0.8 * room); length -= bin) {
    if (misfit(sources, length) !== undefined) continue;
    const error = sumBy(sources, (source) => errorOf(source, length));
    if (best === null || error < best.error - 0.01) best = { length, error };
  }
  return best?.length ?? null;
}

/** The longest period that a window has to cover. */
export function slowestPeriod(sources: readonly TrafficSource[]): Duration {
  return Math.max(0, ...sources.map(({ share, period }) => (share >= minShare ? period : 0)));
}

/** Whether a source with the slowest period that matters has so few random phases that they may fall close together. */
export function mayBunchUp(sources: readonly TrafficSource[]): boolean {
  const slowest = slowestPeriod(sources);
  return sources.some(({ period, phases = 1 }) => period === slowest && phases > 1 && phases < randomSample);
}

/** `length`, cut to whole periods of the slowest source that matters; null if that does not suit the faster ones. */
export function wholePeriods(sources: readonly TrafficSource[], length: Duration, bin: Duration): Duration | null {
  const major = sources.filter(({ share }) => share >= minShare);
  const whole = length - (length % slowestPeriod(major));
  return whole >= minSteadyLength && whole % bin === 0 && misfit(major, whole) === undefined ? whole : null;
}

/** The shortest window of whole bins, from `least` on, that fits all sources. */
export function shortestFit(sources: readonly TrafficSource[], least: Duration, bin: Duration): Duration {
  const slowest = Math.max(least, slowestPeriod(sources));
  const step = Math.ceil(slowest / bin / 1000) * bin;
  let length = Math.ceil(slowest / bin) * bin;
  while (misfit(sources, length) !== undefined) length += step;
  return length;
}
