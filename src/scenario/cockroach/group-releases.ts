import { backgrounds, changeRelease, releases } from "../../gossip/releases/versions.ts";
import type { DeclaredCluster } from "../cluster/schema.ts";
import type { Context } from "../context.ts";
import type { WorkloadItem } from "../workload/settings.ts";
import { resolveUse } from "./background.ts";
import { withPolicy } from "./policy.ts";
import { resolveProtocol } from "./release.ts";
import {
  baseRelease,
  type GossipPreset,
  type GroupRelease,
  type NodeRelease,
  type PolicyName,
  type ProtocolSettings,
} from "./settings.ts";

/** The release of the nodes that no group says otherwise of. */
export function clusterRelease(protocol: ProtocolSettings, workload: readonly WorkloadItem[]): NodeRelease {
  return { protocol, background: workload.find((item) => "use" in item) ?? null };
}

/**
 * A node's settings after an upgrade. It keeps its policy, and any option that the scenario changed from the old
 * release's default.
 */
export function upgraded(
  { protocol, background }: NodeRelease,
  preset: GossipPreset,
  policy: PolicyName = protocol.policy ?? "shipped",
): NodeRelease {
  const to = baseRelease(preset);
  return {
    protocol: withPolicy(
      { ...changeRelease(protocol, releases[baseRelease(protocol.preset)], releases[to]), preset },
      policy,
    ),
    background: background && { ...changeRelease(background, backgrounds[background.use], backgrounds[to]), use: to },
  };
}

/**
 * Finds the groups that have a `protocol` or a `use` of their own. Fields that a group does not set are those of the
 * cluster.
 */
export function resolveGroupReleases(
  groups: NonNullable<DeclaredCluster["groups"]>,
  rest: NodeRelease,
  context: Context,
): GroupRelease[] {
  return groups.flatMap((group, index): GroupRelease[] => {
    if (group.protocol === undefined && group.use === undefined) return [];
    const path = ["cluster", "groups", index];
    const { preset = rest.protocol.preset, ...own } = group.protocol ?? {};
    const { protocol, background } = upgraded(rest, preset);
    if (group.use !== undefined && background === null) {
      context.problems.add([...path, "use"], 'goes with a "use" in workload, which is missing');
    }
    return [
      {
        group: group.name,
        protocol: resolveProtocol({ ...protocol, ...own, preset }, [...path, "protocol"], context),
        background: group.use === undefined ? background : resolveUse(group.use, [...path, "use"], context),
      },
    ];
  });
}
