import { andList, countOf } from "../kernel/words.ts";
import { visibleLine } from "./safe-text.ts";

/** A side of a comparison, or a point of a sweep. */
export interface SideCauses {
  readonly name: string;
  /** Of all its runs, in the order of the seeds. */
  readonly causes: readonly string[];
}

const maxCauses = 3;
const maxNames = 3;

/** A sentence for each cause, however many sides have it; the most common first. */
export function sharedCauses(sides: readonly SideCauses[]): string[] {
  const kinds = new Map<string, Map<SideCauses, string>>();
  for (const side of sides) {
    for (const cause of distinctCauses(side.causes)) kinds.getOrInsert(kindOf(cause), new Map()).set(side, cause);
  }
  const sentences = [...kinds.values()]
    .sort((a, b) => b.size - a.size)
    .map((texts) => {
      const [text] = texts.values();
      const [same = [], similar = []] = [true, false].map((is) =>
        [...texts].flatMap(([{ name }, own]) => ((own === text) === is ? name : [])),
      );
      if (same.length === sides.length) return `On every side, ${text}.`;
      const others = texts.size === sides.length && similar.length > 1 ? "all others" : formatNames(similar);
      return `With ${formatNames(same)}, ${text}.${similar.length > 0 ? ` Similarly with ${others}.` : ""}`;
    });
  const rest = sentences.length - maxCauses;
  const more = `${countOf(rest, "more cause")}: \`run\` a side to see its own.`;
  return (rest > 1 ? [...sentences.slice(0, maxCauses), more] : sentences).map((text) => visibleLine(text, 1000));
}

/** The first of each kind. */
export function distinctCauses(causes: readonly string[]): string[] {
  const seen = new Set<string>();
  return causes.filter((cause) => !seen.has(kindOf(cause)) && seen.add(kindOf(cause)));
}

/** Causes are of one kind if they say the same of their last setting, or else differ only in their numbers and keys. */
function kindOf(cause: string): string {
  return (/`[^`]+`[^`]*$/.exec(cause)?.[0] ?? cause).replace(/"[^"]*"|s? \d[\d.,– ]*(?:[mµn]?s\b|min\b)?/g, "");
}

function formatNames(names: readonly string[]): string {
  const shown = maxNames - 1;
  return andList(names.length > maxNames ? [...names.slice(0, shown), `${names.length - shown} others`] : names);
}
