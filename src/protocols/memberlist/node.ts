import type { ClusterHost } from "../cluster-host.ts";
import type { Item, Node, Stream, StreamListener } from "../protocol.ts";
import type { Blocked } from "../threads.ts";
import { MemberContext } from "./context.ts";
import { BroadcastDelegate } from "./delegates/broadcasts.ts";
import type { Delegate } from "./delegates/delegate.ts";
import { RingStore } from "./delegates/ring-store.ts";
import { SerfDelegate } from "./delegates/serf.ts";
import { Disseminator } from "./disseminator.ts";
import { Joiner } from "./joiner.ts";
import type { MemberlistOptions } from "./options.ts";
import { Prober } from "./prober.ts";
import { PushPull } from "./push-pull.ts";
import { MemberView } from "./view.ts";
import type { MemberlistMessage, PacketPart, ProbeMessage } from "./wire/messages.ts";

const delegates = { broadcasts: BroadcastDelegate, serf: SerfDelegate, consul: SerfDelegate, dskit: RingStore };

/**
 * One node of HashiCorp's memberlist: SWIM (Das, Gupta and Motivala 2002) with Lifeguard (Dadgar, Phillips and Currey
 * 2018).
 *
 * The prober finds members that do not answer, and the view suspects them and declares them dead unless they refute.
 * The disseminator gossips each such change a limited number of times, with the delegate's broadcasts in the room that
 * is left. Push/pull repairs what gossip missed, and is how nodes join.
 */
export class MemberlistNode implements Node<MemberlistMessage> {
  readonly context: MemberContext;
  readonly disseminator: Disseminator;
  readonly view: MemberView;
  readonly #delegate: Delegate;
  readonly #prober: Prober;
  readonly #pushPull: PushPull;
  /** Packets that arrived while an answer blocked the loop that reads them; null while it runs. */
  #unread: (readonly [from: number, message: MemberlistMessage])[] | null = null;
  #isLeaving = false;

  constructor(host: ClusterHost<MemberlistMessage>, options: MemberlistOptions) {
    host.useThreads();
    const context = new MemberContext(host, options);
    const wake = () => this.disseminator.wake();
    const delegate: Delegate = new delegates[options.delegate](context, wake);
    this.context = context;
    this.#delegate = delegate;
    this.disseminator = new Disseminator(context, delegate);
    this.view = new MemberView(context, this.disseminator);
    this.#prober = new Prober(context, this.disseminator, this.view);
    this.#pushPull = new PushPull(context, this.view, delegate);
    new Joiner(context, this.#pushPull, this.view, delegate);
  }

  publish(item: Item): void {
    this.#delegate.publish(item);
  }

  /**
   * The library answers probe messages on arrival, and stacks the rest: it is handled afterwards, last first, and
   * `alive` before all else.
   */
  receive(from: number, message: MemberlistMessage): void {
    if (message.type !== "packet") return;
    if (this.#unread !== null) {
      this.#unread.push([from, message]);
      return;
    }
    const { parts } = message;
    const blocked = this.#answer(from, parts[0]);
    if (blocked === null) this.#takeNews(from, parts);
    else this.#readLater(blocked, from, parts);
  }

  #readLater(blocked: Blocked, from: number, parts: readonly PacketPart[]): void {
    this.#unread = [];
    blocked.resume = () => {
      const unread = this.#unread ?? [];
      this.#unread = null;
      this.#takeNews(from, parts);
      for (const packet of unread) this.receive(...packet);
    };
  }

  #takeNews(from: number, parts: readonly PacketPart[]): void {
    for (let at = parts.length - 1; at >= 0; at--) {
      const part = parts[at];
      if (part?.type === "alive") this.view.alive(part);
    }
    for (let at = parts.length - 1; at >= 0; at--) {
      const part = parts[at];
      if (part?.type === "suspect") this.view.suspect(part);
      else if (part?.type === "dead") this.view.dead(part);
      else if (part?.type === "user") this.#delegate.receive(part, from);
    }
  }

  /** A connection carries one request. */
  accept(stream: Stream<MemberlistMessage>): StreamListener<MemberlistMessage> {
    return { receive: this.#serve.bind(this, stream) };
  }

  leave(): void {
    if (this.#isLeaving) return;
    this.#isLeaving = true;
    if (this.#delegate.leave === undefined) this.#leaveList();
    else this.#delegate.leave(() => this.#leaveList());
  }

  /** Gossips its own death, and shuts down once that has left its queue, or at once if nobody could hear it. */
  #leaveList(): void {
    const { context } = this;
    this.view.leave();
    const exit = () => this.disseminator.whenFlushed(() => context.host.exit());
    const shutDown = () => context.host.after(context.options.leavePropagateDelay, exit);
    if (context.members.living === 0) shutDown();
    else this.disseminator.whenSent(context.identities.nameOf(context.self), shutDown);
  }

  /** A packet has at most one probe message, which comes first. */
  #answer(from: number, part: PacketPart | undefined): Blocked | null {
    const { peers, codec } = this.context;
    if (part?.type === "ping" && this.#isForSelf(part))
      return this.disseminator.sendProbe(peers.memberAt(from), codec.ack(part.sequence, this.#delegate.ackPayload));
    if (part?.type === "ack") return this.#prober.ack(part);
    if (part?.type === "indirectPing") return this.#prober.help(peers.memberAt(from), part);
    if (part?.type === "nack") this.#prober.nack(part);
    return null;
  }

  /** A ping names its target, so a process does not answer for the one that had its address before. */
  #isForSelf({ target }: ProbeMessage): boolean {
    if (target !== this.context.self) this.context.count("misdirectedPings");
    return target === this.context.self;
  }

  #serve(stream: Stream<MemberlistMessage>, message: MemberlistMessage): void {
    if (message.type === "pushPull") {
      this.#pushPull.answer(stream, message);
    } else if (message.type === "packet") {
      this.receive(stream.peer, message);
    } else if (this.#isForSelf(message)) {
      const ack = this.context.codec.ack(message.sequence, null);
      stream.send(ack, this.context.envelopes.tcpProbe(ack));
    }
    stream.close();
  }
}
