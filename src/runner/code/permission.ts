import { UserError } from "../../kernel/user-error.ts";
import { protocolModuleOf } from "../../scenario/protocol/settings.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { applicationOf } from "../../scenario/workload/settings.ts";
import type { Simulator } from "../threads/simulator.ts";

/** Whether the scenario brings code of its own, which runs only with the user's permission. */
export function hasModule(scenario: Scenario): boolean {
  return (applicationOf(scenario)?.module ?? protocolModuleOf(scenario) ?? scenario.customPolicy?.module) != null;
}

/**
 * A simulator that runs no scenario with a module, wherever that has come from: a file, a point of a sweep, or a queue.
 */
export function refusingCode(simulator: Simulator): Simulator {
  const checked = <Job extends { readonly scenario: Scenario }>(job: Job): Job => {
    if (!hasModule(job.scenario)) return job;
    throw new UserError("the scenario has a module, and code runs only with --allow-code (a worker needs its own)");
  };
  return {
    simulate: async (job, onProgress) => simulator.simulate(checked(job), onProgress),
    summarize: async (job, onProgress, limit) => simulator.summarize(checked(job), onProgress, limit),
    estimate: async (job, timeoutMs) => simulator.estimate(checked(job), timeoutMs),
    replay: async (job) => simulator.replay(checked(job)),
    ask: async (job, onProgress) => simulator.ask(checked(job), onProgress),
    close: () => simulator.close(),
  };
}
