import type { Time } from "../../kernel/time.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { startUpEstimate, untimedUntil } from "../../scenario/timeline/warm-up.ts";
import type { Driver } from "../../simulation/driver.ts";
import type { Probe } from "../../simulation/trace.ts";
import type { Measurements } from "../measurements.ts";
import { everything, within } from "../metrics/part.ts";
import type { SpreadSamples } from "../spread/samples.ts";
import { bytesProbe } from "./bytes.ts";
import type { RunPhases } from "./phases.ts";

type Bytes = Pick<Measurements["bytes"], "total" | "wire">;

interface Observed {
  readonly phases: RunPhases;
  readonly spread: SpreadSamples;
  readonly whole: Bytes;
  readonly windowed: Bytes;
}

/** Measures the cost of the warm-up, and whether the warm-up was long enough. */
export function warmUpProbes({ scenario, kinds }: Driver): {
  readonly probes: readonly Probe[];
  measurement(observed: Observed): Pick<Measurements, "warmup" | "timedStartUp">;
} {
  const { bin, to } = scenario.measure;
  const until = untimedUntil(scenario);
  // The warm-up's bytes are usually those that the window lacks, which spares each message a third count.
  const own = until > 0 && to !== undefined ? bytesProbe({ scenario, kinds, bin, to: until }) : null;
  return {
    probes: own === null ? [] : [within({ ...everything, to: until }, own)],
    measurement({ phases, spread, whole, windowed }) {
      const counted = own?.measurement();
      const warmup = until > 0 && {
        bytes: counted?.total ?? whole.total - windowed.total,
        wire: counted?.wire.total ?? whole.wire.total - windowed.wire.total,
        recurring: spread.recurringEarly(until / (Math.min(phases.endTime, to ?? phases.endTime) - until)),
      };
      const started = spread.firstTimed === null ? 0 : endOfStartUp(scenario, phases);
      return { ...(warmup && { warmup }), ...((spread.firstTimed ?? 0) < started && { timedStartUp: started }) };
    },
  };
}

/** When all nodes knew each other or, where that is not measured, had their connections. */
function endOfStartUp(scenario: Scenario, { known, quiet, faultChanges }: RunPhases): Time {
  const { nodes, start, descriptors } = scenario.cluster;
  const expected = startUpEstimate(scenario);
  const delays = nodes.map(({ startDelay }) => startDelay);
  const allUp = start.within + delays.reduce((last, delay) => (delay < expected ? Math.max(last, delay) : last), 0);
  const observed = (descriptors ? known : quiet[0]?.from) ?? 0;
  // What a fault or a late group holds up is part of the experiment.
  const isHeldUp = [...faultChanges, ...delays.filter((delay) => delay >= expected)].some((time) => time <= observed);
  return isHeldUp || observed === 0 ? allUp : observed;
}
