import type { App } from "../../app/interface.ts";
import { UserError } from "../../files/user-error.ts";
import { formatDuration } from "../../kernel/units.ts";
import { resolvePath } from "../../scenario/file-path.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { type ApplicationItem, type ModuleCode, mapApplication } from "../../scenario/workload/settings.ts";
import { type AppCode, type AppMoment, withCode } from "../../simulation/workload/applications.ts";
import { guardedGlobals } from "./guarded-globals.ts";
import { ModuleGraph } from "./module-graph.ts";

/**
 * The scenario, able to run its application: `app`, or else its module. That the module may run has to be checked before. Throws `UserError` when there
 * is neither.
 */
export function runnable(scenario: Scenario, app?: App): Scenario {
  return mapApplication(scenario, (item) =>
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
    failure: (error, at) => Object.assign(new UserError(described(error, at, module)), { cause: error }),
    warn(error, at) {
      if (warned.size >= maxWarnings || warned.has(error.message)) return;
      warned.add(error.message);
      process.emitWarning(described(error, at, module), "GossipWarning");
    },
  };
}

/** `app.mjs:12: node 3 at 1.20 s: TypeError: …` */
function described(error: Error, { node, time }: AppMoment, module: ModuleCode | null): string {
  const kind = error.name === "Error" ? "" : `${error.name}: `;
  const [message] = error.message.split("\n", 1);
  return `${module === null ? "app" : lineIn(module, error)}: node ${node} at ${formatDuration(time)}: ${kind}${message}`;
}

/** The innermost line of the application in the stack; its entry if there is none. */
function lineIn({ folder, files }: ModuleCode, { stack = "" }: Error): string {
  const names = files.map(({ path }) => resolvePath(folder, path));
  for (const frame of stack.split("\n")) {
    const [, head = "", line] = /^(.*?):(\d+)(?::\d+\)?)?$/.exec(frame) ?? [];
    const name = names.find((own) => head === own || head.endsWith(`at ${own}`) || head.endsWith(`(${own}`));
    if (name !== undefined) return `${name}:${line}`;
  }
  return String(names[0]);
}
