import { backgrounds, type Release, releaseNames, releases, steps } from "../../../gossip/releases/versions.ts";
import type { ObservedCluster, ObservedNode } from "./cluster.ts";

/** Builds between releases add this to their major version, so that they never pass for one. */
const developmentOffset = 1_000_000;

/** The release that behaves like the node's; null if its version is unknown. */
export function releaseOf({ version, buildTag }: Pick<ObservedNode, "version" | "buildTag">): Release | null {
  const number = builtAs(buildTag) ?? stated(version);
  if (number === null) return null;
  // Newest first.
  return releaseNames.find((name) => name !== "greatdb" && firstCovered(name) <= number) ?? "cockroach-1.0";
}

/** The node's release, such as "26.3", if no preset covers it yet; otherwise null. */
export function newerThanKnown({ version, buildTag }: Pick<ObservedNode, "version" | "buildTag">): string | null {
  const number = builtAs(buildTag) ?? stated(version) ?? 0;
  const last = Object.values(steps).at(-1)?.covers.split(" ").at(-1) ?? "";
  return number > (builtAs(last) ?? 0) ? `${Math.floor(number / 100)}.${number % 100}` : null;
}

/** The release whose timers fit best, the newest one among equals; null if no info shows any timer. */
export function releaseByTimers({ infos, leaseDuration }: ObservedCluster): Release | null {
  const ttlOf = (prefix: string) => infos.find(({ key, ttl }) => key.startsWith(prefix) && ttl !== null)?.ttl;
  const [sentinel, store] = [ttlOf("sentinel"), ttlOf("store:")];
  if (sentinel === undefined && store === undefined) return null;
  const hasClients = infos.some(({ key }) => key.startsWith("gossip-clients:"));
  const fitOf = (release: Release) => {
    const { sentinelTtl, storeInterval, leaseDuration: lease } = backgrounds[release];
    const fits = [
      sentinel === sentinelTtl,
      store === 2 * storeInterval,
      leaseDuration === lease,
      hasClients === Number.isFinite(releases[release].clientsInterval),
    ];
    return fits.filter(Boolean).length;
  };
  const ranked = releaseNames.filter((name) => name !== "greatdb").map((name) => ({ name, fit: fitOf(name) }));
  return ranked.sort((a, b) => b.fit - a.fit)[0]?.name ?? null;
}

/** The binary's own release: in the midst of an upgrade, its version is still the older one. */
function builtAs(tag: string): number | null {
  const [, major, minor] = /^v?(\d{1,3})\.(\d{1,2})(?:\.|-|$)/.exec(tag) ?? [];
  return major === undefined ? null : orderOf(Number(major), Number(minor));
}

function stated(version: ObservedNode["version"]): number | null {
  if (version === null || version.major <= 0) return null;
  return orderOf(version.major % developmentOffset, version.minor);
}

/** "25.3 to 26.1" */
function firstCovered(release: Exclude<Release, "greatdb">): number {
  return builtAs(steps[release].covers.split(" ", 1)[0] ?? "") ?? 0;
}

function orderOf(major: number, minor: number): number {
  return 100 * major + minor;
}
