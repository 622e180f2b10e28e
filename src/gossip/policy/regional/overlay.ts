import type { Tier } from "../../wire/descriptors.ts";
import type { KnownNode } from "../policy.ts";

/** The traffic of a full mesh grows with the square of this. */
export const maxRegions = 24;

/** A root also serves all other regions. */
const rootFanoutInMesh = 2;

/**
 * The overlay that every member computes from the same descriptors: a tree in each region, in the order of node ids,
 * and a full mesh of the roots. A member's uplink has a lower id of its region, so even members that disagree form no
 * cycle there.
 *
 * Rules: R1, R2.
 */
export class RegionalOverlay {
  /** The members of each other region, in the order in which they stand in for its root. */
  readonly abroad: readonly (readonly KnownNode[])[];
  /** In its region; 0 for the root. */
  readonly rank: number;
  readonly #home: readonly KnownNode[];
  readonly #isAtHome = new Map<number, boolean>();
  readonly #ids = new Map<string, number>();
  readonly #fanout: number;
  readonly #rootFanout: number;
  #branches: (readonly KnownNode[])[] | null = null;

  /** `members` ascend by id, and `own` is one of them. */
  constructor(members: readonly KnownNode[], own: KnownNode, fanout: number) {
    const regions = regionsOf(members);
    this.#home = regions.find((region) => region.includes(own)) ?? [];
    this.abroad = regions.filter((region) => region !== this.#home);
    this.rank = this.#home.indexOf(own);
    this.#fanout = fanout;
    this.#rootFanout = this.abroad.length > 0 ? rootFanoutInMesh : fanout;
    for (const region of regions) {
      for (const { nodeId, address } of region) {
        this.#isAtHome.set(nodeId, region === this.#home);
        this.#ids.set(address, nodeId);
      }
    }
  }

  /** Undefined for a node that is no member. */
  isAtHome(nodeId: number): boolean | undefined {
    return this.#isAtHome.get(nodeId);
  }

  memberAt(address: string): number | undefined {
    return this.#ids.get(address);
  }

  /**
   * The parent, then who stands in for it: the elder siblings, and the same for the parent. So the eldest orphan takes
   * its parent's place and the others attach to it, which keeps the load of a failure off the root. Last come all other
   * lower ranks.
   */
  *uplinks(): Generator<KnownNode> {
    const named = new Set<number>();
    for (let rank = this.rank; rank > 0; rank = this.#parentOf(rank)) {
      const parent = this.#parentOf(rank);
      named.add(parent);
      for (let sibling = this.#firstChildOf(parent); sibling < rank; sibling++) named.add(sibling);
    }
    for (const rank of named) yield this.#home[rank] as KnownNode;
    for (let rank = 0; rank < this.rank; rank++) if (!named.has(rank)) yield this.#home[rank] as KnownNode;
  }

  /**
   * The subtrees under the region's root, less the one that this node is in: of each, the members that rank after it.
   */
  otherBranches(): readonly (readonly KnownNode[])[] {
    if (this.#branches !== null) return this.#branches;
    const own = this.#branchOf(this.rank);
    const branches = new Map<number, KnownNode[]>();
    for (const [rank, member] of this.#home.entries()) {
      const head = this.#branchOf(rank);
      if (rank > this.rank && head !== own) branches.getOrInsert(head, []).push(member);
    }
    this.#branches = [...branches.values()];
    return this.#branches;
  }

  #branchOf(rank: number): number {
    return rank <= this.#rootFanout ? rank : this.#branchOf(this.#parentOf(rank));
  }

  #parentOf(rank: number): number {
    return rank <= this.#rootFanout ? 0 : 1 + Math.floor((rank - this.#rootFanout - 1) / this.#fanout);
  }

  #firstChildOf(rank: number): number {
    return rank === 0 ? 1 : this.#rootFanout + 1 + (rank - 1) * this.#fanout;
  }
}

export function regionsOf<Member extends Pick<KnownNode, "locality">>(
  members: readonly Member[],
): (readonly Member[])[] {
  const regions = Map.groupBy(members, ({ locality }) => regionOf(locality));
  return regions.size > maxRegions ? [members] : [...regions.values()];
}

/** The tiers down to `region`, or else the first one. Nodes without a locality are one region. */
function regionOf(locality: readonly Tier[]): string {
  const last = locality.findIndex(({ key }) => key === "region");
  const tiers = locality.slice(0, Math.max(0, last) + 1);
  return tiers.map(({ value }) => value).join(",");
}
