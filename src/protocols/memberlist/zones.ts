import { assertDefined } from "../../kernel/assert.ts";
import type { Host } from "../protocol.ts";
import type { Identities } from "./identities.ts";
import type { MemberList } from "./member-list.ts";
import { standing } from "./wire/messages.ts";

interface Zone {
  readonly members: number[];
  readonly bridges: number[];
}

/**
 * dskit's zone-aware routing, with sites as zones. Real nodes read a peer's zone and role from its metadata, so a node
 * looks only at the peers that it lists. The nodes of a run share one.
 */
export class ZoneRouting {
  readonly #identities: Identities;
  readonly #zones: readonly Zone[];
  readonly #bridges: readonly number[];
  // By id - 1:
  readonly #zoneOf: readonly Zone[];
  readonly #isBridge: readonly boolean[];

  constructor(host: Pick<Host, "nodes" | "placeOf">, bridgesPerZone: number, identities: Identities) {
    this.#identities = identities;
    const bySite = new Map<string, Zone>();
    this.#zoneOf = Array.from({ length: host.nodes }, (_, index) => {
      const { site, group } = host.placeOf(index + 1);
      const zone = bySite.getOrInsert(site, { members: [], bridges: [] });
      (isBridgeGroup(group) ? zone.bridges : zone.members).push(index + 1);
      return zone;
    });
    this.#zones = [...bySite.values()];
    if (bridgesPerZone > 0 && this.#zones.every(({ bridges }) => bridges.length === 0))
      for (const { members, bridges } of this.#zones) bridges.push(...members.splice(-bridgesPerZone));
    this.#bridges = this.#zones.flatMap(({ bridges }) => bridges);
    this.#isBridge = this.#zoneOf.map(({ bridges }, index) => bridges.includes(index + 1));
  }

  isBridge(id: number): boolean {
    return this.#isBridge[this.#identities.nodeOf(id) - 1] === true;
  }

  /** A member picks within its zone. A bridge picks one foreign bridge first, then among its zone and all bridges. */
  pick(
    host: Pick<Host, "id" | "random">,
    list: MemberList,
    count: number,
    isEligible: (id: number) => boolean,
  ): number[] {
    if (this.#zones.some((zone) => this.#isUnbridged(zone, list))) return list.pick(count, isEligible);
    const home = assertDefined(this.#zoneOf[host.id - 1]);
    const isLocal = (id: number) => this.#zoneOf[this.#identities.nodeOf(id) - 1] === home;
    if (!this.isBridge(host.id)) return list.pick(count, (id) => isLocal(id) && isEligible(id));
    const foreign = this.#membersOf(this.#bridges, list).filter(
      (id) => !isLocal(id) && list.standingOf(id) !== standing.unknown,
    );
    const preferred = foreign[Math.floor(host.random() * foreign.length)];
    const first = preferred !== undefined && isEligible(preferred) ? [preferred] : [];
    const isOther = (id: number) => id !== preferred && (isLocal(id) || this.isBridge(id)) && isEligible(id);
    return [...first, ...list.pick(count - first.length, isOther)];
  }

  /** Such a zone would be cut off, so all nodes ignore zones for as long as they see one. */
  #isUnbridged({ members, bridges }: Zone, list: MemberList): boolean {
    return (
      !this.#membersOf(bridges, list).some((id) => list.standingOf(id) === standing.alive) &&
      this.#membersOf(members, list).some((id) => list.standingOf(id) !== standing.unknown)
    );
  }

  /** The ids under which a list may have these nodes. */
  #membersOf(nodes: readonly number[], { returned }: MemberList): readonly number[] {
    if (returned.size === 0) return nodes;
    return [...nodes, ...[...returned].filter((id) => nodes.includes(this.#identities.nodeOf(id)))];
  }
}

/** Matches the whole word, so that a group in Cambridge is no bridge. */
export function isBridgeGroup(group: string): boolean {
  return /(?<![a-z])bridges?(?![a-z])/i.test(group);
}
