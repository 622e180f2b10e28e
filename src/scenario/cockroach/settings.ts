import type { RegionalSettings } from "../../gossip/policy/regional/settings.ts";
import type { BackgroundOptions } from "../../gossip/releases/background-options.ts";
import type { GossipOptions } from "../../gossip/releases/options.ts";
import { type Release, releases } from "../../gossip/releases/versions.ts";
import type { Duration } from "../../kernel/time.ts";
import { libraryPreset } from "../../node/app/defaults.ts";

/** The preset that runs the library's own node. */
export const ownPreset = "gossipsim";

/** The presets that speak CockroachDB's protocol. */
export type GossipPreset = Release | typeof ownPreset;

export function descriptorTtlOf(release: Release): number {
  return releases[release].descriptorTtl;
}

/** The release whose wire format and options a preset builds on. */
export function baseRelease(preset: GossipPreset): Release {
  return preset === ownPreset ? libraryPreset : preset;
}

/** The options of a release, with those of the scenario laid over them. */
export interface ProtocolSettings extends GossipOptions, Partial<RegionalSettings> {
  readonly preset: GossipPreset;
  /** Only with the preset `gossipsim`; it takes the place of the application's. */
  readonly failureTimeout?: Duration;
  /** Absent: the shipped one. */
  readonly policy?: Exclude<PolicyName, "shipped">;
}

export type PolicyName = "shipped" | "regional" | "custom";

/** What the nodes of a release publish by themselves, with the scenario's changes. */
export interface BackgroundSettings extends BackgroundOptions {
  readonly use: Release;
}

/** The release of a node, with its options. */
export interface NodeRelease {
  readonly protocol: ProtocolSettings;
  /** What it publishes by itself; null for nothing. */
  readonly background: BackgroundSettings | null;
}

/** The release of a group whose nodes run another one than the rest of the cluster, or the same with other options. */
export interface GroupRelease extends NodeRelease {
  readonly group: string;
}

interface WithProtocol {
  readonly protocol: ProtocolSettings | { readonly preset: string; readonly options: object };
}

/** For code that only runs of CockroachDB's protocol reach. */
export function cockroachSettings({ protocol }: WithProtocol): ProtocolSettings {
  if ("options" in protocol) throw new TypeError(`expected a release of CockroachDB, found ${protocol.preset}`);
  return protocol;
}

/** The cluster's settings, and then those of each group that has its own. */
export function startingSettings(
  scenario: WithProtocol & { groupReleases: readonly NodeRelease[] },
): ProtocolSettings[] {
  return [cockroachSettings(scenario), ...scenario.groupReleases.map(({ protocol }) => protocol)];
}
