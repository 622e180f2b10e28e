import { backgrounds, connectionTimers } from "../../gossip/releases/versions.ts";
import { formatDuration } from "../../kernel/units.ts";
import type { Context } from "../context.ts";
import type { ScenarioRules } from "../protocol/rules.ts";
import type { Scenario } from "../scenario.ts";
import { resolveApplication } from "./application.ts";
import { resolveUse } from "./background.ts";
import { clusterRelease, resolveGroupReleases } from "./group-releases.ts";
import { cockroachKeys } from "./keys.ts";
import { withLibraryDefaults } from "./library-defaults.ts";
import { completePolicy } from "./policy.ts";
import { recoveryOf } from "./recovery.ts";
import { resolveProtocol } from "./release.ts";
import { cockroachRemarks } from "./remarks.ts";
import type { DeclaredRelease } from "./schema.ts";
import { cockroachSettings } from "./settings.ts";

export const cockroachRules: ScenarioRules = {
  assignsIds: true,
  choose(declared: DeclaredRelease, { groups = [] }, reading) {
    const { context } = reading;
    const settings = resolveProtocol(declared, ["protocol"], context);
    return {
      settings,
      timers: connectionTimers[settings.preset],
      ownWorkload: (item, path) =>
        "use" in item ? resolveUse(item.use, [...path, "use"], context) : resolveApplication(item, path, reading),
      complete(scenario) {
        const groupReleases = resolveGroupReleases(groups, clusterRelease(settings, scenario.workload), context);
        const source = { written: context.written, groups: groups.map(({ name }) => name) };
        return completePolicy(withLibraryDefaults({ ...scenario, groupReleases }, source), declared, reading);
      },
    };
  },
  usualWorkload: (scenario) => [{ use: cockroachSettings(scenario).preset }],
  supplied(path, scenario) {
    const { preset } = cockroachSettings(scenario);
    if (path === "network" || path === "network.keepalive") return { preset, options: connectionTimers[preset] };
    const use = path === "workload[].use" ? scenario.workload.find((item) => "use" in item)?.use : undefined;
    return use === undefined ? null : { preset: use, options: backgrounds[use] };
  },
  keys: cockroachKeys,
  remarks: cockroachRemarks,
  convergenceProblems,
};

function convergenceProblems(scenario: Scenario, { written }: Context): string[] {
  const { cluster, duration } = scenario;
  const { from } = recoveryOf(scenario);
  const problems: string[] = [];
  if (!cluster.descriptors) problems.push("nodes publish no descriptors (cluster.descriptors: false)");
  if (cluster.nodes.some(({ cluster }) => cluster > 1)) problems.push("there are several clusters");
  if (from === Number.POSITIVE_INFINITY) problems.push("a fault never ends");
  else if (from > duration)
    problems.push(`the cluster may take until ${formatDuration(from)}, and the run ends at ${written(["duration"])}`);
  return problems;
}
