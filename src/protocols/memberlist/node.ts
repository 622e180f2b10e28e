import type { Host, Item, Node, Stream, StreamListener } from "../protocol.ts";
import { MemberContext } from "./context.ts";
import { BroadcastDelegate } from "./delegates/broadcasts.ts";
import type { Delegate } from "./delegates/delegate.ts";
import { SerfDelegate } from "./delegates/serf.ts";
import { Disseminator } from "./disseminator.ts";
import { Joiner } from "./joiner.ts";
import type { MemberlistOptions } from "./options.ts";
import { Prober } from "./prober.ts";
import { PushPull } from "./push-pull.ts";
import { MemberView } from "./view.ts";
import type { MemberlistMessage, PacketPart } from "./wire/messages.ts";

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

  constructor(host: Host<MemberlistMessage>, options: MemberlistOptions) {
    const context = new MemberContext(host, options);
    const wake = () => this.disseminator.wake();
    const delegate =
      options.delegate === "serf" ? new SerfDelegate(context, wake) : new BroadcastDelegate(context, wake);
    this.context = context;
    this.#delegate = delegate;
    this.disseminator = new Disseminator(context, delegate);
    this.view = new MemberView(context, this.disseminator);
    this.#prober = new Prober(context, this.disseminator, this.view);
    this.#pushPull = new PushPull(context, this.view, delegate);
    new Joiner(context, { pushPull: this.#pushPull, view: this.view, delegate });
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
    const { parts } = message;
    for (const part of parts) this.#answer(from, part);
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
    return {
      receive: (message) => {
        this.#serve(stream, message);
        stream.close();
      },
    };
  }

  /** Gossips its own death, and shuts down once that has left its queue, or at once if nobody could hear it. */
  leave(): void {
    const { context } = this;
    if (!context.members.isLiving(context.host.id)) return;
    this.#delegate.announce?.("leave");
    this.view.leave();
    const shutDown = () => context.host.after(context.options.leavePropagateDelay, () => context.host.exit());
    if (context.members.living === 0) shutDown();
    else this.disseminator.whenSent(context.host.id, shutDown);
  }

  #answer(from: number, part: PacketPart): void {
    if (part.type === "ping")
      this.disseminator.sendProbe(from, this.context.codec.ack(part.sequence, this.#delegate.ackPayload));
    else if (part.type === "ack") this.#prober.ack(part);
    else if (part.type === "indirectPing") this.#prober.help(from, part);
    else if (part.type === "nack") this.#prober.nack(part);
  }

  #serve(stream: Stream<MemberlistMessage>, message: MemberlistMessage): void {
    if (message.type === "pushPull") {
      this.#pushPull.answer(stream, message);
    } else if (message.type === "packet") {
      this.receive(stream.peer, message);
    } else {
      const ack = this.context.codec.ack(message.sequence, null);
      stream.send(ack, this.context.envelopes.tcpProbe(ack));
    }
  }
}
