export type Circles = readonly {
  readonly x: number;
  readonly y: number;
  readonly radius: number;
  readonly name: string;
}[];

/** The circles of the zones, by site, in a ring inside that of their region. */
export function zoneCircles(regions: Circles, siteNames: readonly string[], siteRegions: readonly string[]): Circles {
  return siteRegions.map((region, site) => {
    const { x = 0, y = 0, radius = 0 } = regions.find(({ name }) => name === region) ?? {};
    const zones = siteRegions.flatMap((other, index) => (other === region ? index : []));
    const sine = Math.sin(Math.PI / zones.length);
    // The radius at which neighbours would touch each other and the border.
    const room = zones.length === 1 ? radius : (radius * sine) / (1 + sine);
    const angle = (2 * Math.PI * zones.indexOf(site)) / zones.length;
    return {
      name: siteNames[site] ?? "",
      x: x + (radius - room) * Math.sin(angle),
      y: y - (radius - room) * Math.cos(angle),
      radius: 0.9 * room,
    };
  });
}

/** A smaller zone leaves no room for its name. Pixels. */
const minNamedZone = 12;

/** The zones' names without their region's, each beside its circle, in the gap at the region's border. */
export function zoneLabels(sites: Circles, regions: Circles = []): { name: string; x: number; y: number }[] {
  return sites.flatMap(({ name, x, y, radius }) => {
    const region = regions.find((around) => Math.hypot(x - around.x, y - around.y) < around.radius);
    if (region === undefined || radius < minNamedZone) return [];
    const [angle, reach] = [Math.atan2(y - region.y, x - region.x) + Math.PI / 3, radius + 5];
    return { name: name.slice(region.name.length + 1), x: x + reach * Math.cos(angle), y: y + reach * Math.sin(angle) };
  });
}
