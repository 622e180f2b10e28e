/** Options as a scenario writes them. */
export type WrittenOptions = Readonly<Record<string, string>>;

/** How a build differs from the preset of its release. */
export interface Patched {
  readonly protocol: WrittenOptions;
  readonly background: WrittenOptions;
}

interface Patch extends Partial<Patched> {
  /** By release: the first patch that has it, and the first that no longer has. */
  readonly builds: Readonly<Record<string, readonly [from: number, until?: number]>>;
}

/**
 * The notes of `versions.ts`. The patches with the shorter stall interval are those whose release notes list it
 * (#134600 to #134603, #134480).
 */
const patches: readonly Patch[] = [
  { builds: { "2.1": [5] }, background: { livenessTakeover: "all" } },
  { builds: { "22.2": [2] }, protocol: { clientsInterval: "off" } },
  { builds: { "23.2": [0] }, protocol: { dialBreaker: "probe" } },
  {
    builds: { "23.1": [30], "23.2": [17], "24.1": [8], "24.2": [6] },
    protocol: { stallInterval: "1 s" },
    background: { sentinelTtl: "3 s" },
  },
  { builds: { "24.3": [0, 1] }, protocol: { stallInterval: "2 s" }, background: { sentinelTtl: "6 s" } },
  { builds: { "25.2": [6] }, protocol: { batchDelay: "10 ms" } },
];

/**
 * How the build with this tag, such as "v25.2.9", differs from its preset. A tag without a patch gets what all patches
 * of its release have.
 */
export function patchedIn(buildTag: string): Patched {
  const { release, patch } = numbersOf(buildTag);
  const own = patches.filter(({ builds }) => {
    const [from = Number.POSITIVE_INFINITY, until = Number.POSITIVE_INFINITY] = builds[release] ?? [];
    return patch === null ? from === 0 && until === Number.POSITIVE_INFINITY : from <= patch && patch < until;
  });
  return {
    protocol: Object.assign({}, ...own.map(({ protocol }) => protocol)),
    background: Object.assign({}, ...own.map(({ background }) => background)),
  };
}

/** Whether the tag names no patch, although the patches of its release differ. */
export function lacksPatch(buildTag: string): boolean {
  const { release, patch } = numbersOf(buildTag);
  const ranges = patches.flatMap(({ builds }) => builds[release] ?? []);
  return patch === null && ranges.some((bound) => bound !== 0);
}

function numbersOf(buildTag: string): { readonly release: string; readonly patch: number | null } {
  const [, release = "", patch] = /^v?(\d{1,3}\.\d{1,2})(?:\.(\d{1,3}))?/.exec(buildTag) ?? [];
  return { release, patch: patch === undefined ? null : Number(patch) };
}
