// The cluster before, during and after the faults of a run, in figures that do not depend on how long the run goes on.

import { second, type Time } from "../../kernel/time.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { faultsUntilEnd, type RunPhases, type Span, settledAt } from "../bytes/phases.ts";
import type { FaultMeasurement } from "../measurements.ts";
import { isComplete, type SpreadVersion } from "../spread/version.ts";
import type { Observation } from "../stats/statistics.ts";
import type { Conditions } from "../world/conditions.ts";
import type { AroundFaults } from "./fault-impact.ts";

interface FinishedRun {
  readonly faults: readonly FaultMeasurement[];
  readonly phases: RunPhases;
  /** The wire bytes of the whole run, by bin. */
  readonly wire: readonly number[];
}

/** The span from an update's publication until it had reached all nodes or, if `censored`, until it was missed. */
interface UpdateSpan extends Span {
  readonly censored: boolean;
}

/** Keeps the updates that faults may have held up. */
export class AroundFaultsLog {
  readonly #updates: UpdateSpan[] = [];
  readonly #scenario: Scenario;
  readonly #conditions: Pick<Conditions, "faults" | "thresholds">;
  readonly #window: Span;

  constructor(scenario: Scenario, conditions: Pick<Conditions, "faults" | "thresholds">, window: Span) {
    this.#scenario = scenario;
    this.#conditions = conditions;
    this.#window = window;
  }

  finished(version: SpreadVersion): void {
    const { faults, thresholds } = this.#conditions;
    const { group, publishedAt: from, shortfall, times, wasAwaited } = version;
    if (faults.all.length === 0 || group === null) return;
    const took = shortfall?.age ?? (wasAwaited && isComplete(version, thresholds) ? times.at(-1) : undefined);
    if (took !== undefined) this.#updates.push({ from, to: from + took, censored: shortfall !== null });
  }

  /** The figures around the faults, or null if a fault recurs until the end, or none begins or ends in the window. */
  measurement({ faults: all, phases, wire }: FinishedRun): AroundFaults | null {
    const { bin } = this.#scenario.measure;
    const isInWindow = (time: Time | null): boolean =>
      time !== null && time > this.#window.from && time < this.#window.to;
    const faults = all.filter(({ from, to }) => isInWindow(from) || isInWindow(to));
    const [first] = faults;
    if (first === undefined || faultsUntilEnd(this.#scenario, phases.endTime).length > 0) return null;
    const last = faults.reduce((a, b) => ((b.to ?? b.from) >= (a.to ?? a.from) ? b : a));
    // A fault that never ends is over once the cluster has adapted to it.
    const over = last.to ?? settledAt(phases) ?? phases.endTime;
    const met = this.#updates.filter(({ from, to }) => from <= over && to > first.from);
    const ends = faults.flatMap(({ to }) => to ?? []).sort((a, b) => a - b);
    const backlog = ends.length === 0 ? null : longest(met.map((update) => waitAfter(ends, update)));
    const recovered = over + (highest([backlog?.value, last.recovery?.connections, last.recovery?.membership]) ?? 0);
    const fullest = highest(wire.slice(Math.floor(first.from / bin), Math.floor(recovered / bin) + 1));
    return {
      updateTime: { before: first.impact?.spread.before ?? null, after: last.impact?.spread.after ?? null },
      wireRateBefore: first.impact?.traffic.before === null ? null : (first.impact?.wire?.before ?? null),
      noticed: longest(faults.flatMap((fault) => timeToNotice(fault, phases.endTime))),
      cutOff: first.impact?.detection.by ? null : highest(faults.map(({ impact }) => impact?.cutOff?.nodes ?? 0)),
      slowestUpdate: longest(met.map(({ from, to, censored }) => ({ value: to - from, censored }))),
      peakWireRate: fullest === null ? null : (fullest * second) / bin,
      backlog,
    };
  }
}

/** A fault that breaks connections, and that was over before all peers had noticed, gives only a lower bound. */
function timeToNotice({ from, to, impact }: FaultMeasurement, endTime: Time): Observation | [] {
  if (impact === undefined) return [];
  const { time, severs, connections, by } = impact.detection;
  if (time !== null) return { value: time };
  return severs && (connections > 0 || by === "views") ? { value: (to ?? endTime) - from, censored: true } : [];
}

/** How long an update went on after the last fault that ended while it was under way. `ends` must be ascending. */
function waitAfter(ends: readonly Time[], { from, to, censored }: UpdateSpan): Observation {
  const end = ends.findLast((time) => time <= to);
  return end === undefined || end < from ? { value: 0 } : { value: to - end, censored };
}

function highest(values: readonly (number | null | undefined)[]): number | null {
  return values.reduce<number | null>((most, one) => (one == null ? most : Math.max(most ?? one, one)), null);
}

/** The longest of these times is only a lower bound if any of them is. */
function longest(times: readonly Observation[]): Observation | null {
  const value = highest(times.map(({ value }) => value));
  return value === null ? null : { value, censored: times.some(({ censored }) => censored) };
}
