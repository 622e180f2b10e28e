/**
 * How the format that a file names relates to the `current` one, both as in `gossipsim-report/3`. `other`: it is no
 * version of that format. Every reader asks this first, so that the file of a newer gossipsim is never called damaged.
 */
export function formatAge(found: string, current: string): "older" | "current" | "newer" | "other" {
  const [name, version] = current.split("/");
  const [, foundName, foundVersion] = /^([a-z-]+)\/(\d{1,9})$/.exec(found) ?? [];
  if (foundName !== name) return "other";
  const difference = Number(foundVersion) - Number(version);
  return difference < 0 ? "older" : difference > 0 ? "newer" : "current";
}

/**
 * What to say of a file whose format is newer; null for any other file. `found` is what the file has in the place of
 * its format.
 */
export function newerFormat(found: unknown, current: string): string | null {
  if (typeof found !== "string" || formatAge(found, current) !== "newer") return null;
  return `its format ${found} was written by a newer gossipsim; this one reads ${current}`;
}

/** Says which format a file of the wrong kind has. That of another program is not quoted: it may be confidential. */
export function wrongFormat(found: string): string {
  return found.startsWith("gossipsim-")
    ? `its format is ${JSON.stringify(found.slice(0, 60))}`
    : "it has another format";
}
