import type { Tier } from "../../../gossip/wire/descriptors.ts";
import { reservedNames } from "../../../scenario/sites/site-names.ts";
import { nameFinder, plainName } from "../../../scenario/spelling.ts";
import type { ObservedNode } from "./cluster.ts";

/** Measured round-trip times that the scenario shall use: a file of its own. */
export interface MeasuredSites {
  /** Its path as the scenario shall name it. */
  readonly file: string;
  /** Names of the sites in it. */
  readonly names: readonly string[];
}

export interface Places {
  /** Unique names. */
  readonly names: readonly string[];
  /** By site: the tiers that its nodes share; empty for sites of a file. */
  readonly localities: readonly (readonly Tier[])[];
  /** By node, in their order: its index in `names`. */
  readonly siteOf: readonly number[];
  /** What was assumed, one line each. */
  readonly assumptions: readonly string[];
}

/** More sites than this make a table that nobody reads. */
const maxSites = 50;

/** Makes a site of each locality. Where there are too many, the narrowest tiers do not count. */
export function placesOf(nodes: readonly ObservedNode[]): Places {
  const deepest = nodes.reduce((most, { locality }) => Math.max(most, locality.length), 0);
  let depth = deepest;
  const sitesAt = (tiers: number) => new Map(nodes.map(({ locality }) => [textOf(locality.slice(0, tiers)), locality]));
  while (depth > 0 && sitesAt(depth).size > maxSites) depth--;
  const sites = sitesAt(depth);
  const order = [...sites.keys()];
  const localities = [...sites.values()].map((locality) => locality.slice(0, depth));
  const ignored =
    depth < deepest ? [`assumed: nodes differ in no more than the first ${depth} tiers of their locality`] : [];
  const unplaced = nodes.filter(({ locality }) => locality.length === 0).length;
  const unknown =
    unplaced > 0 && order.length > 1 ? [`assumed: nodes without a locality (${unplaced}) are at one place`] : [];
  return {
    names: uniqueNames(localities),
    localities,
    siteOf: nodes.map(({ locality }) => order.indexOf(textOf(locality.slice(0, depth)))),
    assumptions: [...ignored, ...unknown],
  };
}

/**
 * Puts each node on the site that is called like it, or like its tiers, the narrowest first. Returns the ids of those
 * that fit nowhere.
 */
export function measuredPlacesOf(
  nodes: readonly ObservedNode[],
  { names }: MeasuredSites,
): Places | { readonly homeless: readonly number[] } {
  const find = nameFinder(names);
  // "US East (N. Virginia) us-east-1"
  const words = names.map((name) => name.split(/[\s()[\],/:]+/).map(plainName));
  const within = (name: string) => {
    const found = words.flatMap((each, site) => (each.includes(plainName(name)) ? site : []));
    return found.length === 1 && name.length > 2 ? (found[0] ?? -1) : -1;
  };
  const siteOf = nodes.map(({ id, address, locality }) => {
    const values = locality.slice(0, 10).map(({ value }) => value);
    const runs = values
      .flatMap((_, last) =>
        values
          .slice(0, last + 1)
          .map((_, first) => values.slice(first, last + 1).join("-"))
          .reverse(),
      )
      .reverse();
    const own = [`n${id}`, `node-${id}`, `site-${id}`, address, address.replace(/:\d+$/, "")].filter(
      (name) => name !== "",
    );
    const candidates = [locality.map(({ key, value }) => `${key}=${value}`).join(), ...runs, ...own];
    return [...candidates.map(find), ...values.toReversed().map(within)].find((site) => site >= 0) ?? -1;
  });
  if (names.length === 1) siteOf.fill(0);
  const homeless = nodes.filter((_, index) => siteOf[index] === -1).map(({ id }) => id);
  return homeless.length > 0 ? { homeless } : { names, localities: names.map(() => []), siteOf, assumptions: [] };
}

function textOf(locality: readonly Tier[]): string {
  return JSON.stringify(locality.map(({ key, value }) => [key, value]));
}

function uniqueNames(localities: readonly (readonly Tier[])[]): string[] {
  const taken = new Set(reservedNames);
  return localities.map((locality) => {
    const wanted = locality
      .map(({ value }) => value.replace(/[^\w.-]+/g, "-"))
      .join("-")
      .slice(0, 60);
    const base = /^[A-Za-z]/.test(wanted) ? wanted : `site${wanted === "" ? "" : `-${wanted}`}`;
    let name = base;
    for (let count = 2; taken.has(name); count++) name = `${base}-${count}`;
    taken.add(name);
    return name;
  });
}
