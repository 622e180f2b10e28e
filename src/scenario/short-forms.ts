// Each layer is expanded before it is merged, so that one form overrides the other and nothing later sees a short one.

import { ScenarioError } from "./scenario-error.ts";
import { type Entry, mappingAt, show, type Written } from "./written.ts";

interface ShortForm {
  readonly short: string;
  /** The fields that get its value. If they lie within `short`, only a single value there is the short form. */
  readonly long: readonly string[];
  /** What the short form sets besides, next to the fields in `long`. */
  readonly implies?: Readonly<Record<string, string | boolean>>;
}

/** `WithShortForms` in definition.ts has their types. */
export const shortForms: readonly ShortForm[] = [
  { short: "nodes", long: ["cluster.nodes"] },
  { short: "protocol", long: ["protocol.preset"] },
  { short: "network.latency", long: ["network.sites.latency"] },
  { short: "network.host", long: ["network.host.up", "network.host.down"] },
  { short: "network.zones", long: ["network.zones.count"] },
  { short: "stop", long: ["stop.when"], implies: { settle: "0 s", timeHousekeeping: false } },
];

/** The short forms that are keys of their own, with the one path that each stands for. */
export const shortKeys: ReadonlyMap<string, string> = new Map(
  shortForms.flatMap(({ short, long: [long = ""] }) => (long.startsWith(`${short}.`) ? [] : [[short, long]])),
);

/** Whether the keys of the mapping at this path are paths of fields to vary. */
export function isVarying(path: readonly string[]): boolean {
  return /^(?:sweep|sweep\.together\.\d+|tune|explore\.vary)$/.test(path.join("."));
}

/** The path of an assignment of `value`, with long forms in place of short keys. */
export function longPath(path: readonly string[], value: Written): readonly string[] {
  const [parent, last = ""] = [path.slice(0, -1), path.at(-1)];
  if (isVarying(parent)) return [...parent, variedField(last, value)];
  const form = [...shortKeys].find(([short]) => `${path.join(".")}.`.startsWith(`${short}.`));
  return form === undefined ? path : [...form[1].split("."), ...path.slice(form[0].split(".").length)];
}

function variedField(field: string, levels: Written): string {
  const [long, another] = shortForms.find(({ short, implies }) => short === field && !implies)?.long ?? [];
  const isShort = shortKeys.has(field) || (levels.kind === "list" && levels.items.every(isSingleValue));
  return isShort && long !== undefined && another === undefined ? long : field;
}

/** The value at `path` in its long form. Values keep their places. Throws `ScenarioError` if both forms are written. */
export function inLongForm(node: Written, path: readonly string[] = []): Written {
  // A key with dots only looks like a path.
  if (path.some((step) => step.includes("."))) return node;
  const here = path.join(".");
  if (node.kind === "scalar") {
    const form = shortForms.find(({ short }) => short === here);
    if (form === undefined || shortKeys.has(here) || !isSingleValue(node)) return node;
    const { place } = node;
    const entry = (key: string, value = node.value) => [key, { keyPlace: place, value: { ...node, value } }] as const;
    const implied = Object.entries(form.implies ?? {}).map(([key, value]) => entry(key, value));
    const own = form.long.map((long) => entry(long.slice(here.length + 1)));
    return mappingAt(place, [...own, ...implied]);
  }
  const leadsToShortForm = path.length === 0 || shortForms.some(({ short }) => short.startsWith(`${here}.`));
  if (!leadsToShortForm && !isVarying(path) && !/^(?:explore|sweep\.together)$/.test(here)) return node;
  if (node.kind === "list")
    return { ...node, items: node.items.map((item, at) => inLongForm(item, [...path, `${at}`])) };
  const entries = new Map<string, Entry>();
  for (const [key, entry] of node.entries) {
    const name = isVarying(path) ? variedField(key, entry.value) : key;
    if (name !== key && node.entries.has(name)) throw bothForms(entry, key, name);
    entries.set(name, { ...entry, value: inLongForm(entry.value, [...path, key]) });
  }
  for (const [key, entry] of entries) {
    const short = [...path, key].join(".");
    const long = key.includes(".") ? undefined : shortKeys.get(short);
    if (long === undefined) continue;
    const [name = "", field = ""] = long.split(".").slice(path.length);
    const { keyPlace, value: section } = entries.get(name) ?? { ...entry, value: mappingAt(entry.value.place) };
    // A section that is no mapping cannot take the value, and is reported as it stands.
    if (section.kind !== "mapping") continue;
    if (section.entries.has(field)) throw bothForms(entry, short, long);
    entries.delete(key);
    const moved = { ...entry, shortKey: short };
    entries.set(name, { keyPlace, value: { ...section, entries: new Map(section.entries).set(field, moved) } });
  }
  return { ...node, entries };
}

function bothForms({ keyPlace }: Entry, short: string, long: string): ScenarioError {
  return new ScenarioError(keyPlace, `expected either ${show(short)} or ${show(long)}, found both`);
}

function isSingleValue(node: Written): boolean {
  return node.kind === "scalar" && node.value !== null;
}
