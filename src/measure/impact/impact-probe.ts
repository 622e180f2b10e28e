import type { Duration, Time } from "../../kernel/time.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { FaultEffect } from "../../simulation/faults/fault-effect.ts";
import type { Probe } from "../../simulation/trace.ts";
import { NumberLog } from "../number-log.ts";
import { type RunPhases, type Span, settledAt } from "../phases.ts";
import { fisherTail, type Proportion } from "../significance.ts";
import type { CompletedSpread } from "../spread-watch.ts";
import { rankOf } from "../statistics.ts";
import { type SteadyState, steadyRate } from "../steady.ts";
import { type ActiveFault, activeFaultOf } from "./active-fault.ts";
import type { FaultImpact } from "./fault-impact.ts";
import { timeTolerance } from "./fault-impact.ts";
import { OverlayWatch } from "./overlay-watch.ts";
import type { ViewWatch } from "./view-watch.ts";

/** The steady state in which a span ends. */
type SteadyIn = (within: Span) => SteadyState;

export interface ImpactProbes {
  /** None for a scenario without faults, which pays nothing. */
  readonly probes: readonly Probe[];
  /** To be called for each version of a measured key. */
  published(time: Time, origin: number): void;
  /** To be called when a version that was published in the measured window has reached every node. */
  spread(spread: CompletedSpread): void;
  /** In the order in which the faults began. */
  impacts(phases: RunPhases, steadyIn: SteadyIn): FaultImpact[];
}

/** Measures what each fault does to the cluster. */
export function impactProbes(scenario: Scenario, window: Span, watch?: ViewWatch, isStepped = false): ImpactProbes {
  if (scenario.faults.length === 0 && !isStepped) return { probes: [], published() {}, spread() {}, impacts: () => [] };
  const overlay = watch ?? new OverlayWatch(scenario);
  const spreads = new SpreadLog();
  const { published, ...liveNodes } = publications(scenario, window, spreads);
  const faults: ActiveFault[] = [];
  const active = new Map<FaultEffect, ActiveFault>();
  const faultProbe: Probe = {
    fault(time, effect, isActive, source) {
      const fault = active.get(effect) ?? activeFaultOf(time, effect, source, scenario);
      if (isActive) {
        faults.push(fault);
        active.set(effect, fault);
        overlay.began(fault);
      } else {
        fault.to = time;
        active.delete(effect);
        overlay.ended(time, fault);
      }
    },
  };
  return {
    probes: [overlay.probe, faultProbe, liveNodes],
    published,
    spread: (spread) => spreads.completed(spread),
    impacts(phases, steadyIn) {
      const around = steadyStates(faults, phases, steadyIn);
      const compared = new Map<string, FaultImpact["spread"]>();
      return faults.map((fault) => {
        const { effect, source } = fault;
        const { before, after } = around(fault);
        const spans = `${before.traffic?.to} ${after.traffic?.to}`;
        const spread = compared.get(spans) ?? spreads.compare(before.traffic, after.traffic);
        compared.set(spans, spread);
        const traffic = { before: steadyRate(before) ?? null, after: steadyRate(after) ?? null };
        const observedTraffic = {
          before: before.traffic?.bytesPerSecond ?? null,
          after: after.traffic?.bytesPerSecond ?? null,
        };
        const nodes = "nodes" in effect ? effect.nodes : [];
        const includesLater = faults.some(
          (other) => other.source !== source && other.from > fault.from && other.from < (after.traffic?.to ?? 0),
        );
        return { source, nodes, ...overlay.of(fault), traffic, observedTraffic, includesLater, spread };
      });
    },
  };
}

/**
 * The steady states before a fault's source first struck, and after the fault. Between two faults the cluster has one
 * only if it settled; the first and the last are those of `recovery.bytes`.
 */
function steadyStates(faults: readonly ActiveFault[], phases: RunPhases, steadyIn: SteadyIn) {
  const [first = 0, ...later] = new Set(faults.map(({ from }) => from));
  const ends = [first, ...later.filter((time) => settledAt(phases, time) !== null), phases.endTime];
  const states = ends.map((end) => ({ end, ...steadyIn({ from: 0, to: end }) }));
  const nearest = (some: readonly SteadyState[]): SteadyState =>
    some.find(({ unsteady }) => !unsteady) ?? some.find(({ traffic }) => traffic) ?? { traffic: null };
  const began = new Map<number, Time>(faults.toReversed().map(({ source, from }) => [source, from]));
  return ({ source, from, to }: ActiveFault) => ({
    before: nearest(states.filter(({ end }) => end <= (began.get(source) ?? 0)).reverse()),
    after: nearest(states.filter(({ end }) => end > (to ?? from))),
  });
}

/** Logs the versions that have somebody to reach. */
function publications(
  { cluster: { nodes } }: Scenario,
  window: Span,
  log: SpreadLog,
): Probe & Pick<ImpactProbes, "published"> {
  const live = new Map<number | undefined, number>();
  const count = (node: number, change: number) => {
    const cluster = nodes[node - 1]?.cluster;
    live.set(cluster, (live.get(cluster) ?? 0) + change);
  };
  return {
    nodeUp: (_, node) => count(node, 1),
    nodeDown: (_, node) => count(node, -1),
    published(time, node) {
      if (time < window.from || time >= window.to) return;
      if ((live.get(nodes[node - 1]?.cluster) ?? 0) > 1) log.published(time);
    },
  };
}

/** Well below 5 %, since versions that travel together are not independent samples. */
const falseAlarms = 0.01;

/** When each version was published, and how long those took that reached every node. */
class SpreadLog {
  readonly #published = new NumberLog();
  readonly #completed = { publishedAt: new NumberLog(), took: new NumberLog() };

  published(time: Time): void {
    this.#published.push(time);
  }

  completed({ publishedAt, took }: CompletedSpread): void {
    this.#completed.publishedAt.push(publishedAt);
    this.#completed.took.push(took);
  }

  /**
   * Versions that never arrived count as the slowest, unless they were published too late in `after` to be overdue at
   * its end.
   */
  compare(before: Span | null, after: Span | null): FaultImpact["spread"] {
    const earlier = before === null ? [] : this.#times(before).filter(({ end }) => end <= before.to);
    const usual = upperQuartile(earlier, earlier.length);
    if (before === null || usual === null || after === null) return { before: usual, after: null, recovered: null };
    const limit = usual * timeTolerance;
    const late = this.#lateIn(after, limit);
    const time = upperQuartile(this.#times({ from: after.from, to: after.to - limit }), late.count);
    if (time !== null && time <= limit) return { before: usual, after: time, recovered: true };
    const isClear = fisherTail(this.#lateIn(before, limit), late) < falseAlarms;
    return { before: usual, after: time, recovered: isClear ? false : null };
  }

  /** Of the versions that had `limit` to spread within the span, those that did not. */
  #lateIn({ from, to }: Span, limit: Duration): Proportion {
    const judged = { from, to: to - limit };
    let count = 0;
    for (let at = 0; at < this.#published.length; at++) if (isIn(judged, this.#published.at(at))) count++;
    return { count, hits: Math.max(0, count - this.#times(judged).filter(({ took }) => took <= limit).length) };
  }

  #times(span: Span): { readonly took: Duration; readonly end: Time }[] {
    const times: { took: Duration; end: Time }[] = [];
    for (let at = 0; at < this.#completed.took.length; at++) {
      const [publishedAt, took] = [this.#completed.publishedAt.at(at), this.#completed.took.at(at)];
      if (isIn(span, publishedAt)) times.push({ took, end: publishedAt + took });
    }
    return times;
  }
}

function isIn({ from, to }: Span, time: Time): boolean {
  return time >= from && time < to;
}

/**
 * The upper quartile of the times of `count` versions, of which these arrived. The median jumps between numbers of
 * hops, and the tail of a few seconds is noise.
 */
function upperQuartile(arrived: readonly { readonly took: Duration }[], count: number): Duration | null {
  return count === 0 ? null : (arrived.map(({ took }) => took).sort((a, b) => a - b)[rankOf(75, count) - 1] ?? null);
}
