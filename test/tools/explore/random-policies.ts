import type { WorldRng } from "./world-rng.ts";

/**
 * Who runs the regional policy: options of the cluster and of its second group, and the policies that upgrades lead to.
 */
interface PolicyMix {
  readonly ofCluster: readonly string[];
  readonly ofGroup: readonly string[];
  readonly upgrades: readonly string[];
}

export const noMix: PolicyMix = { ofCluster: [], ofGroup: [], upgrades: [] };

export function regionalMix(rng: WorldRng, hasGroups: boolean): PolicyMix {
  const settings = rng.some(0.3, [
    `rootDelay: ${rng.between(0, 200)} ms`,
    `treeFanout: ${rng.between(2, 5)}`,
    `linkTimeout: ${rng.between(300, 2_000)} ms`,
  ]);
  const all = { ...noMix, ofCluster: ["policy: regional", ...settings] };
  const none = { ...noMix, ofCluster: settings };
  const mixed = [
    { ...all, ofGroup: ["policy: shipped"] },
    { ...none, ofGroup: ["policy: regional"] },
    { ...all, ofGroup: [rng.of(["treeFanout: 2", "linkTimeout: 700 ms"])] },
  ];
  const changing = [
    { ...none, upgrades: ["regional"] },
    { ...all, upgrades: ["shipped"] },
    { ...none, upgrades: ["regional", "shipped"] },
  ];
  if (hasGroups && rng.chance(0.7)) return rng.of(mixed);
  return rng.chance(0.35) ? rng.of(changing) : all;
}

export function localityOf(rng: WorldRng, world: { nodes: number; groups: boolean; hasSites: boolean }): string {
  const regions = [
    // A full mesh of many nodes takes long to simulate.
    ...(world.nodes <= 6 ? ["{node}"] : []),
    ...(world.groups ? ["{group}", "{group}{site}"] : []),
    ...(world.hasSites ? ["{site}", "{site}"] : []),
  ];
  return regions.length === 0 || rng.chance(0.2) ? "" : `, locality: "region=${rng.of(regions)}"`;
}
