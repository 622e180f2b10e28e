import type { Time } from "../../kernel/time.ts";
import type { CounterSpec, Host } from "../protocol.ts";
import { MemberList } from "./member-list.ts";
import type { MemberlistOptions } from "./options.ts";
import { MemberlistCodec } from "./wire/codec.ts";
import { Envelopes } from "./wire/envelopes.ts";
import type { MemberlistMessage } from "./wire/messages.ts";

export const memberlistCounters = {
  indirectProbes: { label: "probes without a direct ack in time" },
  failedProbes: { label: "probes without any ack" },
  refutations: { label: "claims that nodes refuted about themselves" },
  failedJoins: { label: "joins that reached no seed" },
  evictions: { label: "queued messages lost to the library's queue defect" },
  oversized: { label: "items too large to be broadcast" },
  droppedPackets: { label: "packets dropped while waiting for a TCP writer" },
} as const satisfies Record<string, CounterSpec>;

/** Encodings and scratch space, by the options of a run. They hold nothing that a node could learn from. */
const wires = new WeakMap<MemberlistOptions, { codec: MemberlistCodec; envelopes: Envelopes }>();

/** What all parts of one node share. */
export class MemberContext {
  readonly host: Host<MemberlistMessage>;
  readonly options: MemberlistOptions;
  readonly codec: MemberlistCodec;
  readonly envelopes: Envelopes;
  readonly members: MemberList;
  readonly createdAt: Time;
  /** Lifeguard's local health score: 0 is healthy. */
  score = 0;

  constructor(host: Host<MemberlistMessage>, options: MemberlistOptions) {
    const wire = wires.get(options) ?? wireOf(options);
    this.host = host;
    this.options = options;
    this.codec = wire.codec;
    this.envelopes = wire.envelopes;
    this.members = new MemberList(host, options);
    this.createdAt = host.now();
  }

  addToScore(change: number): void {
    this.score = Math.max(0, Math.min(this.options.awarenessMaxMultiplier - 1, this.score + change));
  }

  count(counter: keyof typeof memberlistCounters): void {
    this.host.count(counter);
  }
}

function wireOf(options: MemberlistOptions): { codec: MemberlistCodec; envelopes: Envelopes } {
  const codec = new MemberlistCodec(options);
  const wire = { codec, envelopes: new Envelopes(codec, options) };
  wires.set(options, wire);
  return wire;
}
