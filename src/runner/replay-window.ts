import { blocking, type Resumable } from "../kernel/resumable.ts";
import {
  type EventWindow,
  type ReplayedWindow,
  type ReplayJob,
  windowIsOver,
  windowProbe,
} from "../measure/events/event-window.ts";
import { scenarioOfSeed } from "../scenario/overlay/of-seed.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { resumableRun } from "../simulation/run.ts";
import { driverOf } from "./drivers.ts";
import { withinHeapLimit } from "./memory/out-of-memory.ts";

/** Runs a scenario once more, up to the end of the window. */
export function* resumableReplay(
  scenario: Scenario,
  seed: number,
  wire: ReplayJob["wire"],
  window: EventWindow,
): Resumable<ReplayedWindow> {
  const driver = driverOf(scenarioOfSeed(scenario, seed));
  const probe = windowProbe(driver, window);
  try {
    yield* resumableRun(driver, { seed, wire, probes: [probe], onGrowth: withinHeapLimit(scenario) });
  } catch (error) {
    if (error !== windowIsOver) throw error;
  }
  return probe.replayed();
}

export const replayWindow = blocking(resumableReplay);
