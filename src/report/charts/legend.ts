import type { Curve, Picture } from "./picture.ts";
import { colours } from "./style.ts";

/** The first curve of each label, and one entry for all hollow markers. */
export function legendOf({ panels }: Pick<Picture, "panels">): Curve[] {
  const named = panels.flatMap(({ curves }) => curves).filter(({ label }) => label !== "");
  const firsts = named.filter(({ label }, index) => named.findIndex((other) => other.label === label) === index);
  const guides = firsts.filter(({ isGuide }) => isGuide);
  return [
    ...firsts.filter(({ isGuide }) => !isGuide),
    ...guides.map((curve) => ({ ...curve, look: { ...curve.look, colour: colours.guide } })),
    ...hollowEntry(panels.flatMap(({ curves }) => curves)),
  ];
}

export function hollowEntry(curves: readonly Curve[]): Curve[] {
  const caveats = new Set(curves.flatMap((curve) => [curve, ...curve.points].flatMap(({ caveat }) => caveat ?? [])));
  const label = caveats.size > 2 ? "incomplete" : [...caveats].join(" or ");
  return label === "" ? [] : [{ label, caveat: label, points: [], kind: "dots", look: { colour: colours.guide } }];
}
