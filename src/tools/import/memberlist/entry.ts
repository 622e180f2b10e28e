import { ConfigurationError, type ConfigurationPlace } from "./configuration.ts";

/** One value in a file, or one flag. Its name is its path without the indices of lists, joined by dots. */
export interface ConfigEntry extends ConfigurationPlace {
  /** Keys and indices from the document's root, and on through files that are embedded as strings. */
  readonly path: readonly string[];
  /** Null where a key has no value. */
  readonly value: string | null;
}

export const isIndex = (step: string | undefined): boolean => step !== undefined && /^\d+$/.test(step);

export function entryAt(
  place: { file: string; line: number },
  path: readonly string[],
  value: string | null,
): ConfigEntry {
  return { file: place.file, line: place.line, name: path.filter((step) => !isIndex(step)).join("."), path, value };
}

/** The entries below a path, with their paths shortened by it. They keep their names. */
export function under(entries: readonly ConfigEntry[], prefix: readonly string[]): ConfigEntry[] {
  return entries
    .filter(({ path }) => prefix.every((step, at) => path[at] === step))
    .map((entry) => ({ ...entry, path: entry.path.slice(prefix.length) }));
}

/** A later file replaces a list as a whole. */
export function listUnder(entries: readonly ConfigEntry[], key: string): ConfigEntry[] {
  return under(entries, [key]).filter(({ file }, _, all) => file === all.at(-1)?.file);
}

/** The last entry with a value at a dotted path. */
export function lookUp(entries: readonly ConfigEntry[], dotted: string): ConfigEntry | undefined {
  return entries.findLast(
    ({ path, value }) => value !== null && dotted.endsWith(path.at(-1) ?? "") && path.join(".") === dotted,
  );
}

/** The elements of the list, or the members of the mapping, at a path. */
export function childrenOf(entries: readonly ConfigEntry[], prefix: readonly string[]): Map<string, ConfigEntry[]> {
  const children = new Map<string, ConfigEntry[]>();
  for (const entry of under(entries, prefix)) {
    const [key, ...path] = entry.path;
    if (key !== undefined) children.getOrInsert(key, []).push({ ...entry, path });
  }
  return children;
}

/** `storeGateway` and `store-gateway` are both `store_gateway`. */
export function snakeCase(name: string): string {
  return name
    .replace(/([a-z])([A-Z])/g, "$1_$2")
    .replaceAll("-", "_")
    .toLowerCase();
}

export function formatPlace({ name, file, line }: ConfigurationPlace): string {
  return `${name}, ${file}:${line}`;
}

export function refuse(place: ConfigurationPlace, problem: string): never {
  throw new ConfigurationError(place, `${place.name}: ${problem}`);
}

/** The values at the dotted paths that match. */
export function valuesAt(entries: readonly ConfigEntry[], pattern: RegExp): string[] {
  return entries.flatMap(({ path, value }) => (value !== null && pattern.test(path.join(".")) ? value : []));
}
