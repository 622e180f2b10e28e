import type { Host } from "../protocol.ts";
import { Identities } from "./identities.ts";
import { OfferedLoad } from "./offered-load.ts";
import { type MemberlistOptions, routingDefaults } from "./options.ts";
import { roundOf } from "./scaling.ts";
import { SerfSnapshots } from "./serf-snapshots.ts";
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
