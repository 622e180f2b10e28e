import { backgrounds, connectionTimers } from "../../gossip/releases/versions.ts";
import { exactDuration, formatDuration } from "../../kernel/units.ts";
import { defaultFailureTimeout, leastFailureTimeout } from "../../node/app/platform.ts";
import { withoutInitialConnections } from "../cluster/settings.ts";
import type { Context } from "../context.ts";
import { moduleAt } from "../module-code.ts";
import type { ScenarioReading, ScenarioRules } from "../protocol/rules.ts";
import type { Scenario } from "../scenario.ts";
import type { DeclaredWorkload } from "../workload/schema.ts";
import type { ApplicationItem } from "../workload/settings.ts";
import type { FieldPath } from "../written.ts";
import { resolveUse } from "./background.ts";
import { clusterRelease, resolveGroupReleases } from "./group-releases.ts";
import { cockroachKeys } from "./keys.ts";
import { withLibraryDefaults } from "./library-defaults.ts";
import { libraryNodesOf } from "./library-nodes.ts";
import { completePolicy } from "./policy.ts";
import { recoveryOf } from "./recovery.ts";
import { resolveProtocol } from "./release.ts";
import { cockroachRemarks } from "./remarks.ts";
import type { DeclaredRelease } from "./schema.ts";
import { withAutoSentinel } from "./sentinel.ts";
import { baseRelease, cockroachSettings, ownPreset, startingSettings } from "./settings.ts";

export const cockroachRules: ScenarioRules = {
  assignsIds: true,
  choose(declared: DeclaredRelease, { groups = [], autoSentinel }, reading) {
    const { context } = reading;
    const settings = resolveProtocol(declared, ["protocol"], context);
    if (declared.failureTimeout !== undefined) {
      checkFailureTimeout(declared.failureTimeout, ["protocol"], context);
      if (declared.preset !== ownPreset)
        context.problems.add(
          ["protocol", "failureTimeout"],
          `goes with "preset: ${ownPreset}"; an application in the workload has a failureTimeout of its own`,
        );
    }
    return {
      settings,
      timers: connectionTimers[baseRelease(settings.preset)],
      ownWorkload: (item, path) =>
        "use" in item ? resolveUse(item.use, [...path, "use"], context) : resolveApplication(item, path, reading),
      complete(scenario) {
        const groupReleases = resolveGroupReleases(groups, clusterRelease(settings, scenario.workload), context);
        const whole = withUsableConnections(withLibraryDefaults({ ...scenario, groupReleases }), context);
        return completePolicy(autoSentinel ? withAutoSentinel(whole) : whole, declared, reading);
      },
    };
  },
  usualWorkload: (scenario) => [{ use: baseRelease(cockroachSettings(scenario).preset) }],
  supplied(path, scenario) {
    const { preset } = cockroachSettings(scenario);
    if (path === "network" || path === "network.keepalive")
      return { preset, options: connectionTimers[baseRelease(preset)] };
    const use = path === "workload[].use" ? scenario.workload.find((item) => "use" in item)?.use : undefined;
    return use === undefined ? null : { preset: use, options: backgrounds[use] };
  },
  keys: cockroachKeys,
  remarks: cockroachRemarks,
  convergenceProblems,
};

/** Initial connections are the shipped policy's work, and would distort a comparison with any other overlay. */
function withUsableConnections(scenario: Scenario, { remarks }: Context): Scenario {
  const { cluster } = scenario;
  const settings = startingSettings(scenario);
  const isShipped = !cluster.overlay && settings.every(({ policy }) => !policy) && !libraryNodesOf(scenario);
  if (isShipped || cluster.initialConnections === undefined) return scenario;
  remarks.push(`cluster.start.connections is ignored: only CockroachDB's shipped policy uses it`);
  return { ...scenario, cluster: withoutInitialConnections(cluster) };
}

function convergenceProblems(scenario: Scenario, end: string): string[] {
  const { cluster, duration } = scenario;
  const { from } = recoveryOf(scenario);
  const problems: string[] = [];
  if (!cluster.descriptors) problems.push("nodes publish no descriptors (cluster.descriptors: false)");
  if (cluster.nodes.some(({ cluster }) => cluster > 1)) problems.push("there are several clusters");
  if (from === Number.POSITIVE_INFINITY) problems.push("a fault never ends");
  else if (from > duration)
    problems.push(
      `the cluster may take until ${formatDuration(from)}, and the run ends at ${end}; raise duration, or write "hold"`,
    );
  return problems;
}

function checkFailureTimeout(timeout: number, owner: FieldPath, { problems, written }: Context): void {
  const at = [...owner, "failureTimeout"];
  if (timeout < leastFailureTimeout)
    problems.add(at, `expected at least ${exactDuration(leastFailureTimeout)}, found ${written(at)}`);
}

type Declared = Extract<DeclaredWorkload, { module: unknown } | { appKeys: unknown }>;

/** Reads an application's files, and runs nothing. Throws `ScenarioError` when its module cannot be read. */
function resolveApplication(
  declared: Declared,
  path: FieldPath,
  { readFileAt, context }: ScenarioReading,
): ApplicationItem | readonly [] {
  const { options = {}, failureTimeout = defaultFailureTimeout } = declared;
  checkFailureTimeout(failureTimeout, path, context);
  if ("failureTimeout" in declared && context.written(["protocol", "failureTimeout"]) !== "nothing")
    context.problems.add([...path, "failureTimeout"], "give either this or protocol.failureTimeout");
  if ("appKeys" in declared) return { module: null, keys: declared.appKeys, options, failureTimeout };
  const named = { at: [...path, "module"], name: declared.module, example: "./app.mjs" };
  const module = moduleAt(named, readFileAt, context);
  return module === null ? [] : { module, keys: ["*"], options, failureTimeout };
}
