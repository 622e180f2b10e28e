import type * as z from "zod";
import { assertDefined } from "../../kernel/assert.ts";
import { exactDuration } from "../../kernel/units.ts";
import type { Problems } from "../problems.ts";
import { nameFinder } from "../spelling.ts";
import { show } from "../written.ts";
import { maxSites } from "./graph-sites.ts";
import type { zonesSchema } from "./schema.ts";
import type { Sites } from "./settings.ts";

const path = ["network", "zones"];

/** Makes a region of each site, and a site of each of its zones. Throws `ScenarioError`. */
export function withZones(regions: Sites, { count, latency }: z.output<typeof zonesSchema>, problems: Problems): Sites {
  const { length } = regions.names;
  const zones = Array.from({ length: count }, (_, zone) => String.fromCharCode(0x61 + zone));
  const names = regions.names.flatMap((region) => zones.map((zone) => `${region}-${zone}`));
  if (names.length > maxSites) problems.add(path, `expected at most ${maxSites} zones in all, found ${names.length}`);
  const findRegion = nameFinder(regions.names);
  const taken = names.find((name) => findRegion(name) >= 0);
  if (taken !== undefined) problems.add(path, `${show(taken)} would name both a zone and a region; rename that site`);
  problems.throwIfAny();
  const regionOf = names.map((_, site) => Math.floor(site / count));
  const stated = (from: number, to: number) => assertDefined(regions.latency[from * length + to]);
  const isCapped = regions.names.some((_, region) => stated(region, region) > latency);
  const capped = `the latency within a zone is lowered to ${exactDuration(latency)}, that between zones (\`network.zones.latency\`)`;
  // A published table's diagonal is measured across a whole region, so that is no cause for doubt.
  const note = regions.file !== undefined && regions.links === null ? "remarks" : "warnings";
  const { positions, hosts } = regions;
  return {
    ...regions,
    names,
    regions: regions.names,
    latency: regionOf.flatMap((a, from) =>
      regionOf.map((b, to) => (a !== b ? stated(a, b) : from === to ? Math.min(stated(a, a), latency) : latency)),
    ),
    ...(positions && { positions: positions.flatMap((position) => zones.map(() => position)) }),
    ...(hosts && {
      hosts: hosts.flatMap((host) => zones.map((_, zone) => ({ ...host, site: host.site * count + zone }))),
    }),
    ...(isCapped && { [note]: [...(regions[note] ?? []), capped] }),
  };
}
