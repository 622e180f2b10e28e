import type { Time } from "../../kernel/time.ts";
import type { ClusterHost } from "../cluster-host.ts";
import type { CounterSpec } from "../protocol.ts";
import type { Identities } from "./identities.ts";
import { MemberList } from "./member-list.ts";
import { isDskit, type MemberlistOptions } from "./options.ts";
import { Peers } from "./peers.ts";
import { SharedByNodes } from "./shared.ts";
import { TransmitQueue } from "./transmit-queue.ts";
import type { MemberlistCodec } from "./wire/codec.ts";
import type { Envelopes } from "./wire/envelopes.ts";
import type { MemberlistMessage, PacketPart } from "./wire/messages.ts";

export const memberlistCounters = {
  indirectProbes: { label: "probes without a direct ack in time" },
  failedProbes: { label: "probes without any ack" },
  refutations: { label: "claims that nodes refuted about themselves" },
  failedJoins: { label: "joins that reached no seed" },
  evictions: { label: "queued messages lost to the library's queue defect" },
  oversized: { label: "items too large to be broadcast" },
  droppedPackets: { label: "packets dropped while waiting for a TCP writer" },
  misdirectedPings: { label: "pings for a former name of the receiver" },
  addressConflicts: { label: "announcements rejected for a conflicting address" },
  queueLength: { label: "most broadcasts queued at one node", peak: true },
  queueOverload: { label: "highest ratio of load to capacity at an overloaded queue", peak: true },
} as const satisfies Record<string, CounterSpec>;

/** What all parts of one node share. */
export class MemberContext {
  readonly host: ClusterHost<MemberlistMessage>;
  readonly options: MemberlistOptions;
  readonly shared: SharedByNodes;
  readonly codec: MemberlistCodec;
  readonly envelopes: Envelopes;
  readonly identities: Identities;
  /** This process's id as a member. */
  readonly self: number;
  readonly peers: Peers;
  readonly members: MemberList;
  readonly createdAt: Time;
  /** Lifeguard's local health score: 0 is healthy. */
  score = 0;

  constructor(host: ClusterHost<MemberlistMessage>, options: MemberlistOptions) {
    this.shared = SharedByNodes.of(host, options);
    this.host = host;
    this.options = options;
    this.codec = this.shared.codec;
    this.envelopes = this.shared.envelopes;
    this.identities = this.shared.identities;
    this.self = this.identities.memberOf(host.id, host.life);
    this.peers = new Peers(host, this.identities);
    this.members = new MemberList(host, options, this.self);
    this.createdAt = host.now();
  }

  /** Peers for gossip or push/pull. Probes ignore zones, and pick from `members` directly. */
  route(count: number, isEligible: (id: number) => boolean): number[] {
    return this.shared.zones?.pick(this.host, this.members, count, isEligible) ?? this.members.pick(count, isEligible);
  }

  newQueue<Message extends PacketPart>(slots: number): TransmitQueue<Message> {
    return new TransmitQueue(slots, isDskit(this.options) ? null : () => this.count("evictions"));
  }

  addToScore(change: number): void {
    this.score = Math.max(0, Math.min(this.options.awarenessMaxMultiplier - 1, this.score + change));
  }

  count(counter: keyof typeof memberlistCounters, amount = 1): void {
    this.host.count(counter, amount);
  }
}
