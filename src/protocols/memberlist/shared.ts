import type { Duration, Time } from "../../kernel/time.ts";
import type { Host } from "../protocol.ts";
import { Identities } from "./identities.ts";
import type { MemberList } from "./member-list.ts";
import { type MemberlistOptions, routingDefaults } from "./options.ts";
import { roundOf } from "./scaling.ts";
import { MemberlistCodec } from "./wire/codec.ts";
import { Envelopes } from "./wire/envelopes.ts";
import { ZoneRouting } from "./zones.ts";

const byOptions = new WeakMap<MemberlistOptions, SharedByNodes>();

/** What a run has only once: encodings, scratch space, and the nodes' disks. No node learns of another through it. */
export class SharedByNodes {
  readonly identities: Identities;
  readonly codec: MemberlistCodec;
  readonly offered: OfferedLoad;
  readonly envelopes: Envelopes;
  readonly zones: ZoneRouting | null;
  readonly snapshots = new SerfSnapshots();
  readonly #slots = new Map<string, number>();

  private constructor(host: Pick<Host, "nodes" | "placeOf">, options: MemberlistOptions) {
    const { zoneAwareRouting, bridgesPerZone } = { ...routingDefaults, ...options };
    this.identities = new Identities(host.nodes, options);
    this.codec = new MemberlistCodec(options, this.identities);
    this.codec.prepare(host.nodes);
    this.offered = new OfferedLoad(roundOf(options));
    this.envelopes = new Envelopes(this.codec, options);
    this.zones = zoneAwareRouting ? new ZoneRouting(host, bridgesPerZone, this.identities) : null;
  }

  static of(host: Pick<Host, "nodes" | "placeOf">, options: MemberlistOptions): SharedByNodes {
    return byOptions.getOrInsertComputed(options, () => new SharedByNodes(host, options));
  }

  /** Numbers keys, so that a store is an array. Seeds may share the numbers: nothing may depend on their order. */
  slotOf(key: string): number {
    return this.#slots.getOrInsert(key, this.#slots.size);
  }
}

/** Gossip rounds. A burst that needs fewer is no overload. */
const windowRounds = 25;

/**
 * What the whole cluster has lately published. Every node has to pass on all of it, but an overloaded one receives only
 * a part, so its own queue would understate the load.
 */
class OfferedLoad {
  readonly #window: Duration;
  #windowEnd: Time = 0;
  #packets = 0;

  constructor(round: Duration) {
    this.#window = windowRounds * round;
  }

  /** The packets that it takes in each round to transmit every broadcast once. */
  get packetsPerRound(): number {
    return this.#packets / windowRounds;
  }

  /** Adds a broadcast, of which `perPacket` fit into a packet. */
  add(now: Time, perPacket: number): void {
    if (now >= this.#windowEnd) {
      this.#windowEnd = now + this.#window;
      this.#packets = 0;
    }
    this.#packets += 1 / perPacket;
  }
}

/** The file in which each Serf agent keeps the members that it last saw alive, to find them again after a crash. */
class SerfSnapshots {
  /** A list stops changing when its process dies, so it need not be copied. */
  readonly #lives = new Map<number, { readonly members: MemberList; readonly inherited: readonly number[] }>();

  /** Returns the peers that the node's last life left behind, and records `members` from now on. */
  open(host: Pick<Host, "id" | "life">, members: MemberList): number[] {
    const last = host.life === 1 ? undefined : this.#lives.get(host.id);
    const peers =
      last === undefined
        ? []
        : [...last.members.livingPeers(), ...last.inherited.filter((id) => !last.members.wasListed(id))];
    this.#lives.set(host.id, { members, inherited: peers });
    return peers;
  }

  /** An agent that leaves does not mean to return. */
  clear(id: number): void {
    this.#lives.delete(id);
  }
}
