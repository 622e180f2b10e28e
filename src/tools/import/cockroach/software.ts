import { type Release, releaseNames, releases } from "../../../gossip/releases/versions.ts";
import { exactDuration } from "../../../kernel/units.ts";
import { writtenOptions } from "../../../scenario/protocol/written-options.ts";
import type { ObservedCluster, ObservedNode } from "./cluster.ts";
import { formatNodes } from "./live-nodes.ts";
import { lacksPatch, type Patched, patchedIn } from "./patches.ts";
import { newerThanKnown, releaseByTimers, releaseOf } from "./release.ts";
import { comment, inline } from "./yaml-text.ts";

/** A preset, and how a build differs from it. */
export interface Build extends Patched {
  readonly release: Release;
  /** The build tag of one node that runs it; empty if unknown. */
  readonly tag: string;
}

/** What the nodes run. Builds that behave alike are one object. */
export interface ClusterSoftware {
  /** The build that most nodes run. */
  readonly usual: Build;
  /** By node, in their order. */
  readonly builds: readonly Build[];
  readonly assumptions: readonly string[];
}

export function softwareOf(cluster: ObservedCluster): ClusterSoftware {
  const alike = new Map<string, { readonly build: Build; count: number }>();
  const named = cluster.nodes.map((node) => {
    const release = releaseOf(node);
    if (release === null) return null;
    const patched = patchedIn(buildOf(node));
    const key = JSON.stringify([release, patched]);
    const known = alike.getOrInsert(key, { build: { release, tag: node.buildTag, ...patched }, count: 0 });
    known.count++;
    return known.build;
  });
  const [commonest] = [...alike.values()].sort((a, b) => b.count - a.count);
  const timed = commonest === undefined ? releaseByTimers(cluster) : null;
  const usual = commonest?.build ?? { release: timed ?? releaseNames[0], tag: "", protocol: {}, background: {} };
  const unnamed = cluster.nodes.filter((_, index) => named[index] === null).map(({ id }) => id);
  const guess =
    commonest !== undefined
      ? `the same release on ${formatNodes(unnamed)}, for which the source names none`
      : timed === null
        ? "the newest release; the source names none"
        : "the nodes' release, which the source does not name; its timers fit the infos best";
  const newer = [...new Set(cluster.nodes.flatMap((node) => newerThanKnown(node) ?? []))];
  const unpatched = [...new Set(cluster.nodes.map(buildOf))].filter(lacksPatch);
  return {
    usual,
    builds: named.map((build) => build ?? usual),
    assumptions: [
      ...(unnamed.length === 0 ? [] : [guess]),
      ...newer.map((number) => `${number} gossips as ${releaseNames[0]} does; it is newer than every preset`),
      ...unpatched.map((build) => `${build} gossips as its preset does; its patches differ, and the source names none`),
    ],
  };
}

function buildOf({ buildTag, version }: ObservedNode): string {
  return buildTag || `${version?.major}.${version?.minor}`;
}

/** The lines below `protocol:`. */
export function protocolLines({ infos }: ObservedCluster, { usual, assumptions }: ClusterSoftware): string[] {
  const { release, tag, protocol } = usual;
  const hasClients = infos.some(({ key }) => key.startsWith("gossip-clients:"));
  const isOff = protocol.clientsInterval === "off" || !Number.isFinite(releases[release].clientsInterval);
  const interval = hasClients ? exactDuration(releases["cockroach-2.1"].clientsInterval) : "off";
  const seen = infos.length === 0 || hasClients !== isOff ? {} : { clientsInterval: interval };
  const patched = Object.entries(protocol).filter(([name]) => !(name in seen));
  const lines = (options: readonly (readonly [string, string])[]) =>
    options.map(([name, value]) => `${name}: ${value}`);
  return [
    ...assumptions.map((line) => comment(`assumed: ${line}`)),
    `preset: ${release}`,
    ...lines(Object.entries(seen)),
    ...(patched.length === 0
      ? []
      : [comment(`Where ${tag || "the nodes' release"} differs from the preset:`), ...lines(patched)]),
  ];
}

/**
 * The `protocol` of a group; undefined where it is the cluster's. A group inherits the options of the usual build,
 * unless it sets them back.
 */
export function groupProtocol(build: Build, usual: Build): string | undefined {
  if (build === usual) return undefined;
  const preset = presetOptions(build.release);
  const reset = Object.keys(usual.protocol).map((name) => [name, String(preset.get(name))]);
  return inline({ preset: build.release, ...Object.fromEntries(reset), ...build.protocol });
}

/** The protocol options of a release as a scenario would write them. */
export function presetOptions(release: Release): ReadonlyMap<string, unknown> {
  return writtenOptions(releases[release], ["protocol"]);
}
