import { createHash } from "node:crypto";
import { writeJson } from "../../report/json.ts";
import { isProgram, protocolModuleOf } from "../../scenario/protocol/settings.ts";
import { runSettings, shownInResults } from "../../scenario/run-settings.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { type ModuleCode, mapApplication } from "../../scenario/workload/settings.ts";
import { installedCodeDigest } from "../code/packages.ts";
import { engineVersion } from "./engine-version.ts";
import { measuredExpectations } from "./run-expectations.ts";

/** Returns a function from seed to run key. Runs with equal keys have equal results. */
export function runKeys(scenario: Scenario): (seed: number) => string {
  const module = protocolModuleOf(scenario);
  const protocol = module === null ? scenario.protocol : { ...scenario.protocol, module: { ...module, folder: "" } };
  const policy = scenario.customPolicy && { customPolicy: withoutFolder(scenario.customPolicy) };
  const anywhere = mapApplication({ ...scenario, protocol, ...policy }, withoutFolder);
  const settings = runSettings(anywhere, ...shownInResults);
  const whole = createHash("sha256").update(`${engineVersion()}\n`).update(writeJson(settings));
  if (module !== null && isProgram(protocol)) whole.update(installedCodeDigest(module, process.cwd()));
  const measured = measuredExpectations(scenario);
  if (measured.length > 0) whole.update(writeJson(measured));
  return (seed) => whole.copy().update(`seed ${seed}\n`).digest("hex").slice(0, 32);
}

function withoutFolder<Owner extends { readonly module: ModuleCode | null }>(owner: Owner): Owner {
  return { ...owner, module: owner.module && { ...owner.module, folder: "" } };
}
