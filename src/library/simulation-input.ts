import type { Duration, Time } from "../kernel/time.ts";
import { durationOfSpan } from "../node/app/time.ts";
import { resolveAddedFault } from "../scenario/faults/added-fault.ts";
import type { Fault } from "../scenario/faults/settings.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { ScenarioError } from "../scenario/scenario-error.ts";
import type { ScenarioInput } from "./deprecated/definitions.ts";
import { defineScenario } from "./scenarios.ts";
import type { SimulationInput } from "./simulation-types.ts";

export function steppedScenario(given: SimulationInput | Scenario): Scenario {
  if (typeof given !== "object" || given === null)
    throw new TypeError("Simulation.start: expected the fields of a scenario, or the result of loadScenario");
  if ("remarks" in given) return given;
  // The bins would otherwise widen to fit a duration that the test is unlikely to use up.
  const open = given.duration === undefined && { duration: "24 h", measure: { bin: "1 s", ...given.measure } };
  const whole = given.extends === undefined ? { name: "simulation", workload: [], ...given, ...open } : given;
  return inNameOf("Simulation.start", /^defineScenario: /, () => defineScenario(whole as ScenarioInput));
}

export function readFault(caller: string, fields: object, scenario: Scenario, now: Time): Fault {
  return inNameOf(caller, /^defineScenario: faults\.0(?:\.|: )/, () => resolveAddedFault(fields, scenario, now));
}

/** A number is refused: results are in nanoseconds and JavaScript's timers in milliseconds, so it could mean either. */
export function readSpan(caller: string, span: string, least: Duration = 0): Duration {
  if (typeof span === "string") return durationOfSpan(caller, span, least);
  throw new TypeError(`${caller}: expected a time with its unit, such as "5 s", found ${String(span)}`);
}

function inNameOf<Result>(caller: string, place: RegExp, read: () => Result): Result {
  try {
    return read();
  } catch (error) {
    if (error instanceof ScenarioError) {
      error.message = `${caller}: ${error.lines.map((line) => line.replace(place, "")).join("; ")}`;
      // The reader's own frames would crowd out the line of the test.
      Error.captureStackTrace(error, inNameOf);
    }
    throw error;
  }
}
