import type { MemberContext } from "./context.ts";
import type { Delegate } from "./delegates/delegate.ts";
import { retransmitLimit, tickAfter } from "./scaling.ts";
import { TcpPackets } from "./tcp-packets.ts";
import { TransmitQueue } from "./transmit-queue.ts";
import { compound } from "./wire/envelopes.ts";
import type { MemberNews, PacketPart, ProbeMessage } from "./wire/messages.ts";

/** Sends a node's packets, and spreads what it has queued: in gossip rounds, and piggybacked on probe messages. */
export class Disseminator {
  /** News about members, in the slot of their id. */
  readonly news: TransmitQueue<MemberNews>;
  readonly #context: MemberContext;
  readonly #delegate: Delegate;
  readonly #tcp: TcpPackets | null;
  #isRoundDue = false;
  #awaited: { readonly slot: number; readonly done: () => void } | null = null;

  constructor(context: MemberContext, delegate: Delegate) {
    this.#context = context;
    this.#delegate = delegate;
    this.#tcp = context.options.packetTransport === "tcp" ? new TcpPackets(context) : null;
    this.news = new TransmitQueue(context.host.nodes + 1, () => context.count("evictions"));
  }

  queue(news: MemberNews, slot = news.subject): void {
    this.news.put(slot, news);
    this.wake();
  }

  /** Calls back once the slot's message has left the queue. */
  whenSent(slot: number, done: () => void): void {
    this.#awaited = { slot, done };
  }

  /** Something was queued. An idle node would send nothing, so its ticks are left out; they keep their phase. */
  wake(): void {
    if (this.#isRoundDue) return;
    const { host, options, createdAt } = this.#context;
    if (options.gossipInterval === 0 || options.gossipNodes === 0) return;
    this.#isRoundDue = true;
    this.#context.host.after(tickAfter(host.now(), createdAt, options.gossipInterval) - host.now(), this.#round);
  }

  /** Sends a probe message with all that fits beside it. */
  sendProbe(to: number, message: ProbeMessage): void {
    const parts: PacketPart[] = [message];
    this.#fill(parts, this.#context.envelopes.room - message.bytes.length);
    this.send(to, parts, false);
  }

  send(to: number, parts: readonly PacketPart[], hasChecksum: boolean): void {
    if (parts.length > compound.maxMessages) {
      for (let at = 0; at < parts.length; at += compound.maxMessages)
        this.send(to, parts.slice(at, at + compound.maxMessages), hasChecksum);
      return;
    }
    const size = this.#context.envelopes.packet(parts, hasChecksum);
    (this.#tcp ?? this.#context.host).send(to, { type: "packet", parts }, size);
  }

  readonly #getsGossip = (id: number) => this.#context.members.getsGossip(id);

  readonly #round = () => {
    const { members, options, envelopes } = this.#context;
    this.#isRoundDue = false;
    for (const to of members.pick(options.gossipNodes, this.#getsGossip)) {
      const parts: PacketPart[] = [];
      this.#fill(parts, envelopes.room);
      if (parts.length === 0) break;
      this.send(to, parts, true);
    }
    if (this.news.size > 0 || !this.#delegate.isIdle) this.wake();
  };

  /** The application gets only the room that news about members leaves. */
  #fill(parts: PacketPart[], room: number): void {
    const { members, options } = this.#context;
    this.#delegate.fill(parts, this.news.fill(parts, room, retransmitLimit(options.retransmitMult, members.length)));
    const awaited = this.#awaited;
    if (awaited === null || this.news.has(awaited.slot)) return;
    this.#awaited = null;
    awaited.done();
  }
}
