import {
  type EventWindow,
  type ReplayedWindow,
  type ReplayJob,
  windowIsOver,
  windowProbe,
} from "../measure/event-window.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { run } from "../simulation/run.ts";
import { driverOf } from "./drivers.ts";
import { withinHeapLimit } from "./out-of-memory.ts";

/** Runs a scenario once more, up to the end of the window. */
export function replayWindow(
  scenario: Scenario,
  seed: number,
  wire: ReplayJob["wire"],
  window: EventWindow,
): ReplayedWindow {
  const driver = driverOf(scenario);
  const probe = windowProbe(driver, window);
  try {
    run(driver, { seed, wire, probes: [probe], onGrowth: withinHeapLimit(scenario) });
  } catch (error) {
    if (error !== windowIsOver) throw error;
  }
  return probe.replayed();
}
