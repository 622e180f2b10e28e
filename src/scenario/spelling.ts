/** A name as it looks: composed Unicode, and single plain spaces. */
export function tidyName(name: string): string {
  return /^[!-~]*$/.test(name)
    ? name
    : name
        .normalize("NFC")
        .replace(/[\u200b\u2060]/g, "")
        .replace(/\s+/g, " ")
        .trim();
}

/**
 * What is left of a name without its spelling: `AP South 1`, `ap-south-1` and `apsouth1` are the same. Numbers stay
 * apart: `r1-11` is not `r11-1`.
 */
export function plainName(name: string): string {
  return tidyName(name)
    .normalize("NFKC")
    .toLowerCase()
    .replace(/[ _\u2010-\u2015-]+/g, "-")
    .replace(/(?<!\d)-|-(?!\d)/g, "");
}

/** Where a name that a scenario uses is among the known ones, which may differ from it invisibly; -1 if it is not. */
export function indexOfName(known: readonly string[], name: string): number {
  const exact = known.indexOf(name);
  return exact >= 0 ? exact : known.map(tidyName).indexOf(tidyName(name));
}

/** Returns a function that finds a name from a file among the known ones, in any spelling; -1 if it is not there. */
export function nameFinder(known: readonly string[]): (name: string) => number {
  const exact = new Map<string, number>();
  const plain = new Map<string, number>();
  for (const [index, name] of known.entries()) {
    exact.getOrInsert(name, index);
    plain.getOrInsert(plainName(name), index);
  }
  return (name) => exact.get(name) ?? plain.get(plainName(name)) ?? -1;
}

/** Characters that look like a space, or like nothing, and that YAML takes for neither. */
export const oddSpace = "\\u00a0\\u2000-\\u200b\\u202f\\u205f\\u2060\\u3000";

/** "a no-break space (U+00A0)", of the first such character in a text; null where it has none. */
export function oddSpaceIn(text: string): string | null {
  const [found] = new RegExp(`[${oddSpace}]`).exec(text) ?? [];
  if (found === undefined) return null;
  const code = `U+${found.charCodeAt(0).toString(16).toUpperCase().padStart(4, "0")}`;
  const name = /[\u00a0\u2007\u202f]/.test(found)
    ? "no-break"
    : /[\u200b\u2060]/.test(found)
      ? "zero-width"
      : "typographic";
  return `a ${name} space (${code})`;
}
