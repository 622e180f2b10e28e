import { synonymsOf } from "./fields.ts";
import { sectionsWith } from "./outline.ts";
import type { FieldPath } from "./written.ts";

/**
 * The path of the field that an unknown key in the mapping at `here` stands for: one below `here`, under this name or a
 * synonym, or else one of this name elsewhere. Undefined unless there is just one, apart from those nested beside it.
 */
export function homeOf(key: string, here: FieldPath): string[] | undefined {
  // In an item of a list, or as a limit, a key such as `loss` means something else than in a section.
  if (here[0] === "expect" || here.some((step) => typeof step === "number")) return undefined;
  // Hosts have a bandwidth too, under other names.
  const homes = [key, ...synonymsOf(key)]
    .filter((name) => name !== "rate")
    .flatMap((name) => sectionsWith(name).map((section) => [...section.split(".").filter(Boolean), name]))
    // In these sections, a setting would silently do nothing to a run.
    .filter(
      ([section = "", field]) =>
        !field || section === here[0] || !/^(?:explore|tune|charts|baseline|expect)$/.test(section),
    )
    .sort((a, b) => a.length - b.length);
  const isWithin = (section: FieldPath) => (home: FieldPath) => section.every((step, depth) => home[depth] === step);
  const below = homes.filter(isWithin(here));
  const [home, ...others] = below.length > 0 ? below : homes.filter((each) => each.at(-1) === key);
  const isSure = (first: FieldPath) =>
    others.every((other) => other.length > first.length && isWithin(first.slice(0, -1))(other));
  return home !== undefined && isSure(home) ? home : undefined;
}
