import { type AppCode, withCode } from "../../cockroach/workload/applications.ts";
import type { GossipPolicy } from "../../gossip/policy/custom.ts";
import { UserError } from "../../kernel/user-error.ts";
import type { App } from "../../node/app/interface.ts";
import type { Protocol } from "../../protocols/protocol.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { type ApplicationItem, type ModuleCode, mapApplication } from "../../scenario/workload/settings.ts";
import { describedError } from "./described.ts";
import { guardedGlobals } from "./guarded-globals.ts";
import { ModuleGraph } from "./module-graph.ts";
import { withRunnablePolicy } from "./policy-code.ts";
import { withRunnableProtocol } from "./protocol-code.ts";

/**
 * The scenario, able to run its application, protocol and policy: the given ones, or else its modules. That these may run has to be checked before. Throws `UserError` when there
 * is neither.
 */
export function runnable(scenario: Scenario, app?: App, protocol?: Protocol, policy?: GossipPolicy): Scenario {
  return mapApplication(withRunnablePolicy(withRunnableProtocol(scenario, protocol), policy), (item) =>
    withCode(item, app === undefined ? codeOfModule(item) : reporting(null, () => app)),
  );
}

/** The same for a job. */
export function runnableJob<Job extends { readonly scenario: Scenario }>(job: Job): Job {
  return { ...job, scenario: runnable(job.scenario) };
}

function codeOfModule({ module, isStrict }: ApplicationItem): AppCode {
  if (module === null) throw new UserError("a scenario with appKeys runs only from code: simulate(scenario, { app })");
  const graph = new ModuleGraph(module);
  return reporting(module, (fail) => {
    const exported = graph.evaluate(guardedGlobals(fail, isStrict === true));
    const app: unknown = typeof exported === "function" ? exported : Object(exported).default;
    if (typeof app === "function") return app as App;
    throw new TypeError("expected an application as the default export: export default (node, host) => { … }");
  });
}

/** Different warnings of one run. An application that fails on one node mostly does so on all. */
const maxWarnings = 3;

function reporting(module: ModuleCode | null, load: AppCode["load"]): AppCode {
  const warned = new Set<string>();
  return {
    load,
    failure: (error, at) => Object.assign(new UserError(describedError(error, at, module ?? "app")), { cause: error }),
    warn(error, at) {
      if (warned.size >= maxWarnings || warned.has(error.message)) return;
      warned.add(error.message);
      process.emitWarning(describedError(error, at, module ?? "app"), "GossipWarning");
    },
  };
}
