import { valuesOn } from "./panel.ts";
import type { Curve, Panel, Picture } from "./picture.ts";

/** Splits each drawn panel by the facets of its curves, into panels on the same axes. */
export function inFacets(picture: Picture, legendTitle: string): Picture {
  const panels = picture.panels.flatMap((panel) => (panel.isSpare ? panel : facetsOf(panel, picture.file)));
  return { ...picture, panels, legendTitle, columns: columnsFor(panels.filter(({ isSpare }) => !isSpare).length) };
}

function facetsOf(panel: Panel, file: string): Panel[] {
  const drawn = panel.curves.filter(({ isSpare }) => !isSpare);
  const titles = [...new Set(drawn.flatMap(({ facet }) => facet?.title ?? []))];
  const y = { to: valuesOn({ curves: drawn }, "y").reduce((a, b) => Math.max(a, b), 0), ...panel.y };
  // Curves without a panel of their own stay with the first, for the CSV.
  const placeOf = ({ facet }: Curve) => Math.max(0, titles.indexOf(facet?.title ?? ""));
  return titles.map((title, place) => {
    const curves = panel.curves.filter((curve) => placeOf(curve) === place).map(styled);
    return { name: file, ...panel, title, y, curves };
  });
}

function styled({ facet, ...curve }: Curve): Curve {
  return facet ? { ...curve, label: facet.label + (curve.suffix ?? ""), look: facet.look } : curve;
}

/** How many of these panels are side by side. */
export function columnsFor(panels: number): number {
  return panels === 4 ? 2 : Math.min(panels, 3);
}
