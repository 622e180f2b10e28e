import { messageMarks } from "../message-marks.ts";
import { nearestName, suggestion } from "../nearest-name.ts";
import { linkEndNames, type Regional } from "../network/regions.ts";
import type { Problems } from "../problems.ts";
import { indexOfName, nameFinder, tidyName } from "../spelling.ts";
import { type FieldPath, show } from "../written.ts";
import { formatIds } from "./node-words.ts";
import { nodesByTier, regionsAmong, zonesOf } from "./regions.ts";
import type { Localities, NodePlace } from "./settings.ts";

/** Resolves names of nodes in workloads and faults. */
export interface NodeNames {
  /** Ids in ascending order; empty after a problem, which is then on record. */
  find(name: string | number, path: FieldPath): readonly number[];
  /** The ids of the nodes that a list names, without duplicates. */
  findAll(names: string | number | readonly (string | number)[], path: FieldPath): readonly number[];
  /** The ids, or in words what is wrong with the name. */
  seek(name: string | number): readonly number[] | string;
  /** The names of groups, sites and zones, and `all`. Any other name is that of an implied region. */
  readonly known: readonly string[];
  /** The names of the nodes in the overlay's file. */
  readonly ofGraph: readonly string[];
  /** What the names of regions were taken for so far, in words. */
  regions(): string[];
}

/** The id in a cell of a table: `3`, `n3`, or `3.0` and `3E+00` as data frames and spreadsheets write it. */
export function nodeIdIn(text: string): number | undefined {
  const [, digits] = /^n?(\d{1,9}(?:\.0+|(?:\.\d+)?E\+\d\d)?)$/.exec(text.normalize("NFKC")) ?? [];
  return Number.isSafeInteger(Number(digits)) ? Number(digits) : undefined;
}

/**
 * `network` is null where mistakes leave the sites unknown: then any text may be the name of one, and means no node.
 * `inGraph` holds the ids of the nodes that the overlay's file names.
 */
export function resolveNodeNames(
  nodes: readonly NodePlace[],
  network: Regional | null,
  localities: Localities,
  problems: Problems,
  inGraph: ReadonlyMap<string, number> = new Map(),
): NodeNames {
  const sites = network?.sites ?? [];
  const places = network === null ? [] : linkEndNames(network);
  const ids = nodes.map((_, index) => index + 1);
  const named = new Map<string, number[]>(places.map((name) => [name, []]));
  // A group comes before a site of the same name: it is what the scenario's author named.
  const groups = new Map<string, number[]>();
  nodes.forEach(({ site, region, group }, index) => {
    if (region !== undefined) named.get(region)?.push(index + 1);
    named.get(sites[site] ?? "")?.push(index + 1);
    if (group !== "") groups.getOrInsert(group, []).push(index + 1);
  });
  for (const [group, members] of groups) named.set(group, members);
  named.set("all", ids);
  const known = [...new Set(["all", ...groups.keys(), ...places])];
  const ofGraph = [...inGraph.keys()];
  const regions = new Regions(nodes, sites, localities);

  const seek = (name: string | number): readonly number[] | string => {
    if (typeof name === "number") {
      return name >= 1 && name <= ids.length
        ? [name]
        : `${messageMarks.unknownNode} ${name}; ids are 1 to ${ids.length}`;
    }
    const members = named.get(name) ?? named.get(known[indexOfName(known, name)] ?? "") ?? regions.members(name);
    if (members === undefined) {
      const range = idsInRange(name, ids);
      if (range !== undefined) return range;
      const id = inGraph.get(name) ?? inGraph.get(ofGraph[nameFinder(ofGraph)(name)] ?? "");
      if (id !== undefined) return [id];
      if (network === null) return [];
      const nearest = nearestName(name, [...known, ...regions.names(), ...ofGraph]);
      return `${messageMarks.unknownName} ${show(name)}${suggestion(name, nearest === undefined ? known : [nearest])}`;
    }
    return members.length === 0 ? `the site ${show(name)} has no nodes` : members;
  };
  const find = (name: string | number, path: FieldPath): readonly number[] => {
    const found = seek(name);
    if (typeof found !== "string") return found;
    problems.add(path, found);
    return [];
  };
  const findAll = (names: string | number | readonly (string | number)[], path: FieldPath): readonly number[] => {
    if (typeof names !== "object") return find(names, path);
    const found = new Set(names.flatMap((name, index) => [...find(name, [...path, index])]));
    return [...found].sort((a, b) => a - b);
  };
  return { find, findAll, seek, known, ofGraph, regions: () => regions.describe() };
}

/** The nodes of a range such as `1-100`, or what is wrong with it; undefined for any other text. */
function idsInRange(name: string, ids: readonly number[]): readonly number[] | string | undefined {
  const [, first, last] = (/^(\d+) ?- ?(\d+)$/.exec(name) ?? []).map(Number);
  if (first === undefined || last === undefined) return undefined;
  if (first >= 1 && first <= last && last <= ids.length) return ids.slice(first - 1, last);
  return `expected an ascending range of ids from 1 to ${ids.length}, found ${show(name)}`;
}

/** A region is the value of a tier of localities, or else what the names of its zones begin with. */
class Regions {
  readonly #nodes: readonly NodePlace[];
  readonly #sites: readonly string[];
  readonly #localities: Localities;
  readonly #used = new Map<string, readonly number[]>();
  #byTier: ReadonlyMap<string, readonly number[]> | undefined;

  constructor(nodes: readonly NodePlace[], sites: readonly string[], localities: Localities) {
    this.#nodes = nodes;
    this.#sites = sites;
    this.#localities = localities;
  }

  members(name: string): readonly number[] | undefined {
    const members = this.#used.get(name) ?? this.#tiers().get(tidyName(name)) ?? this.#inZones(name);
    if (members !== undefined) this.#used.set(name, members);
    return members;
  }

  names(): string[] {
    return [...this.#tiers().keys(), ...regionsAmong(this.#sites)];
  }

  describe(): string[] {
    return [...this.#used].map(([name, ids]) => {
      const sites = [...new Set(ids.map((id) => this.#sites[this.#nodes[id - 1]?.site ?? 0]))];
      const some = `${sites.slice(0, 5).map(show).join(", ")}${sites.length > 5 ? ", …" : ""}`;
      return `${show(name)} as a region: ${ids.length === 1 ? "node" : "nodes"} ${formatIds(ids)} at ${some}`;
    });
  }

  #tiers(): ReadonlyMap<string, readonly number[]> {
    this.#byTier ??= nodesByTier(this.#nodes, this.#sites, this.#localities);
    return this.#byTier;
  }

  #inZones(name: string): readonly number[] | undefined {
    const zones = new Set(zonesOf(name, this.#sites));
    return zones.size === 0 ? undefined : this.#nodes.flatMap(({ site }, index) => (zones.has(site) ? index + 1 : []));
  }
}
