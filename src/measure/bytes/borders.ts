import { regionOfSite } from "../../scenario/network/regions.ts";
import type { Scenario } from "../../scenario/scenario.ts";

/** The widest border between two nodes. Only a network with zones has borders of regions. */
export type Border = "site" | "region" | null;

/** Tells which traffic leaves its site, or even its region. */
export class Borders {
  readonly hasZones: boolean;
  /** By node id - 1. */
  readonly sites: Int32Array;
  readonly #regions: Int32Array;
  /** Whether the nodes are at several sites. If not, `sites` is skipped, whose look-ups can miss the cache. */
  readonly #hasSites: boolean;

  constructor({ cluster, network }: Pick<Scenario, "cluster" | "network">) {
    this.hasZones = network.regions !== undefined;
    this.sites = Int32Array.from(cluster.nodes, ({ site }) => site);
    this.#regions = this.sites.map((site) => regionOfSite(network, site));
    this.#hasSites = this.sites.some((site) => site !== this.sites[0]);
  }

  between(from: number, to: number): Border {
    if (!this.#hasSites || this.sites[from - 1] === this.sites[to - 1]) return null;
    return this.hasZones && this.#regions[from - 1] !== this.#regions[to - 1] ? "region" : "site";
  }
}
