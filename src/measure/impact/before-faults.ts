// The scorecard's usual rows for a run with a fault. The run's own probes are read when the first fault strikes, so the
// figures are those of the same run without the fault, ended at that moment.

import type { Duration, Time } from "../../kernel/time.ts";
import { measureWindow } from "../../scenario/measure-window.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Probe } from "../../simulation/trace.ts";
import type { BusiestSender, WireRecord } from "../bytes/bytes.ts";
import { calmSince, type SteadyState } from "../bytes/steady.ts";
import type { Charges } from "../costs/cost-probe.ts";
import { costsOf } from "../costs/costs.ts";
import type { Measurements } from "../measurements.ts";
import { firstKinds } from "../metrics/kind-metrics.ts";
import {
  censoredOfCosts,
  costValues,
  membershipTime,
  type RunMetrics,
  steadyValues,
} from "../metrics/metric-values.ts";
import { Sample } from "../stats/sample.ts";
import type { UpdateSpan } from "./around-faults.ts";

/** What the run's probes had measured when the first fault struck. */
interface Kept {
  readonly charges: () => Charges;
  readonly busiestSince: (from: Time | null) => BusiestSender;
  readonly copies: number | null;
}

interface FinishedRun {
  readonly measured: Pick<Measurements, "membership" | "warmup" | "bytes" | "dissemination">;
  readonly updates: readonly UpdateSpan[];
  readonly wire: Record<"whole" | "window", WireRecord> & { steadyFrom(from: Time, to: Time): SteadyState };
  readonly deadlines: { readonly delivery: Duration };
}

export class BeforeFaultsProbe implements Probe {
  readonly #scenario: Scenario;
  readonly #keep: (time: Time) => Kept;
  #kept: (Kept & { readonly until: Time }) | null = null;

  constructor(scenario: Scenario, keep: (time: Time) => Kept) {
    this.#scenario = scenario;
    this.#keep = keep;
  }

  fault(time: Time, _: object, isActive: boolean, source: number): void {
    if (this.#kept !== null || !isActive || time < measureWindow(this.#scenario).from) return;
    const written = this.#scenario.faults[source];
    // Nodes that drain announce their leaving before they stop.
    this.#kept = { ...this.#keep(time), until: time - (written && "drain" in written ? written.drain : 0) };
  }

  /** The metrics before the first fault, and its time as `until`. There are no others if a fault began before the window. */
  metrics({ measured, updates, wire, deadlines }: FinishedRun): RunMetrics {
    if (this.#kept === null) return { metrics: { until: 0 } };
    const { until, charges, busiestSince, copies } = this.#kept;
    const steadyFrom = (time: Time) => wire.steadyFrom(time, until);
    const attributed = costsOf(this.#scenario, charges(), {
      ...wire,
      steadyFrom,
      recurs: measured.bytes.costs?.recurs,
    });
    const { costs, steady = steadyFrom(0) } = attributed ?? {};
    const isOwn = measured.dissemination.keys !== undefined;
    const earlier = updates.filter(({ from, pattern }) => from < until && isOwn === (pattern !== undefined));
    const kinds = firstKinds(measured.dissemination.byKey).flatMap(({ pattern }) => pattern ?? []);
    const times = [undefined, ...kinds].map((kind) => {
      const ofKind = earlier.filter(({ pattern }) => kind === undefined || pattern === kind);
      return timeMetrics(ofKind, until, deadlines.delivery, kind === undefined ? "" : `.${kind}`);
    });
    const ofKinds = firstKinds(costs?.byKind ?? []).map((cost) => ({
      ...cost,
      name: `bytes.wirePerUpdate.${cost.pattern}`,
    }));
    const hasStarted = (measured.membership.time ?? until) < until;
    return {
      metrics: {
        until,
        ...Object.assign({}, ...times.map(({ metrics }) => metrics)),
        ...(measured.bytes.hasZones && {
          "steady.crossRegionWirePerSecond": null,
          "steady.crossZoneWirePerSecond": null,
        }),
        ...steadyValues(steady),
        ...costValues({ ...busiestSince(calmSince(steadyFrom(0))), ...(costs && { costs }), steady: steady.traffic }),
        ...Object.fromEntries(ofKinds.map(({ name, bytes }) => [name, bytes])),
        // A longer run cannot make the background steady, so it is given as far as it is known.
        "steady.backgroundWirePerSecond":
          (steady.unsteady ? attributed?.backgroundSoFar : costs?.steadyBackgroundRate) ?? null,
        "infos.copies": copies,
        "warmup.wire": measured.warmup?.wire ?? null,
        ...(hasStarted && {
          "membership.time": membershipTime(measured),
          "coldStart.wire": measured.bytes.coldStart?.wire ?? null,
        }),
        resendsKeys: Number(costs?.resends === true),
      },
      censored: [
        ...times.flatMap(({ censored = [] }) => censored),
        ...censoredOfCosts(costs),
        ...ofKinds.flatMap(({ name, censored }) => (censored ? name : [])),
      ],
    };
  }
}

/** As at the end of a run, an update that is still under way counts only if it is overdue. */
function timeMetrics(updates: readonly UpdateSpan[], until: Time, deadline: Duration, suffix: string): RunMetrics {
  const timed = updates.filter(({ stage }) => stage === "timed");
  const sample = new Sample();
  for (const { from, t99 } of timed.length > 0 ? timed : updates) {
    if (t99 !== undefined && from + t99 < until) sample.add(t99);
    else if (until - from > deadline) sample.addCensored(until - from);
  }
  const { p50, p99, censored = [] } = sample.summary();
  const nameOf = (statistic: string) => `dissemination.t99.${statistic}${suffix}`;
  return {
    metrics: { [nameOf("p50")]: p50, [nameOf("p99")]: p99 },
    censored: censored.filter((statistic) => statistic === "p50" || statistic === "p99").map(nameOf),
  };
}
