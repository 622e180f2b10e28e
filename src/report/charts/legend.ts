import type { Curve, Picture } from "./picture.ts";
import { colours } from "./style.ts";

/** The first curve of each label. */
export function legendOf({ panels }: Pick<Picture, "panels">): Curve[] {
  const named = panels.flatMap(({ curves }) => curves).filter(({ label }) => label !== "");
  const firsts = named.filter(({ label }, index) => named.findIndex((other) => other.label === label) === index);
  const guides = firsts.filter(({ isGuide }) => isGuide);
  return [
    ...firsts.filter(({ isGuide }) => !isGuide),
    ...guides.map((curve) => ({ ...curve, look: { ...curve.look, colour: colours.guide } })),
  ];
}
