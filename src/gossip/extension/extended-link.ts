import type { Activity, ClientStream, Loops, ServerStream } from "../environment.ts";
import { sentinelKey } from "../keys.ts";
import { type Stamp, unset } from "../stamp.ts";
import type { LinkNode } from "../store/policy-link.ts";
import { type Delta, emptyDelta } from "../store/records/info-table.ts";
import { noInfo } from "../store/records/infos.ts";
import type { MessageId } from "../store/records/message-records.ts";
import type { StampEntries } from "../wire/message-stamps.ts";
import { DeltaBacklog } from "./backlog.ts";
import type { Extension, Neighbour } from "./extension.ts";

/** A flag travels as the stamp of this node id. No info has that origin, so other programs ignore it. */
export const flagId = -1;

const flags = { none: 0, moreFollows: 1, catchingUp: 2, wantsReceipt: 3, receipt: 4 } as const;

/** Nanoseconds. Other programs send no receipts. */
const receiptTimeout = 15_000_000_000;

/** The client or the server's stream that a link belongs to. */
export interface LinkOwner extends Pick<Neighbour, "dialled" | "hangUp"> {
  readonly stream: ClientStream | ServerStream | null;
}

/** One end of a library node's stream: splits large deltas, and confirms their arrival or a goodbye. */
export class ExtendedLink implements Neighbour, Loops {
  peerId = 0;
  since = -1;
  responseTime = Number.POSITIVE_INFINITY;
  confirmed: Stamp = unset;
  readonly #node: LinkNode;
  readonly #extension: Extension;
  readonly #owner: LinkOwner;
  readonly #send: (delta: Delta) => void;
  readonly #backlog: DeltaBacklog;
  #sender: Activity | null = null;
  #peersFlag: Stamp = flags.none;
  #owesReceipt = false;
  /** When the last part left, while its receipt is missing. Megabytes may still wait in the transport's buffers. */
  #unconfirmedAt = Number.NEGATIVE_INFINITY;
  #asksForReceipt = false;
  #beganAt = 0;

  constructor(node: LinkNode, extension: Extension, owner: LinkOwner, send: (delta: Delta) => void) {
    this.#node = node;
    this.#extension = extension;
    this.#owner = owner;
    this.#send = send;
    this.#backlog = new DeltaBacklog(node.store, node.records.infos);
    extension.links.add(this);
  }

  get dialled(): string | null {
    return this.#owner.dialled;
  }

  get isSending(): boolean {
    return !this.#backlog.isEmpty;
  }

  get isTransferring(): boolean {
    return this.isSending || this.#peersFlag === flags.moreFollows;
  }

  get busySince(): number {
    const awaitsReceipt = this.#node.environment.elapsed() - this.#unconfirmedAt < receiptTimeout;
    return this.isTransferring || awaitsReceipt ? this.#beganAt : Number.POSITIVE_INFINITY;
  }

  hangUp(reason: string): void {
    if (this.#extension.links.has(this)) this.#owner.hangUp(reason);
  }

  close(reason: string | null): void {
    this.#sender?.stop();
    if (this.#extension.links.delete(this)) this.#extension.hooks?.closed(this, reason);
  }

  /** The part of a delta that leaves now. It is small, so the peer soon learns that more follows. */
  firstPart(delta: Delta): Delta {
    // Releases that repeat unconfirmed infos would fill the backlog with copies.
    if (delta.length === 0 || this.#node.options.resend === "replace" || this.#backlog.passes(delta)) return delta;
    this.#beganAt = Math.min(this.busySince, this.#node.environment.elapsed());
    this.#backlog.add(delta);
    return this.#nextPart(false);
  }

  pass(): void {
    if (!this.#backlog.isEmpty) this.#send(this.#nextPart(true));
    else if (this.#owesReceipt) this.#send(emptyDelta);
  }

  #nextPart(mayOverflow: boolean): Delta {
    this.#extension.transferredAt = this.#node.environment.elapsed();
    this.#unconfirmedAt = this.#extension.transferredAt;
    this.#asksForReceipt = true;
    this.#sendSoon();
    return this.#backlog.take(mayOverflow);
  }

  #sendSoon(): void {
    this.#sender ??= this.#node.environment.activity(this, this.#owner.stream);
    this.#sender.signal();
  }

  /** The flag for the message that leaves now, if it needs one. A flagged message leaves out no changed stamp. */
  takeFlag(): StampEntries | null {
    const flag = this.#flag();
    if (flag === flags.receipt) this.#owesReceipt = false;
    if (flag === flags.wantsReceipt) this.#asksForReceipt = false;
    return flag === flags.none ? null : [[flagId, flag]];
  }

  #flag(): number {
    const { phase } = this.#extension;
    if (!this.#backlog.isEmpty) return flags.moreFollows;
    if (phase === "catching up") return flags.catchingUp;
    if (phase === "leaving" || this.#asksForReceipt) return flags.wantsReceipt;
    return this.#owesReceipt ? flags.receipt : flags.none;
  }

  /** Looks at a message before its infos are stored. */
  receive(message: MessageId): void {
    const extension = this.#extension;
    if (!extension.links.has(this)) return;
    const { messages } = this.#node.records;
    const isDelta = messages.infoCountOf(message) > 0 || this.#peersFlag === flags.moreFollows;
    const now = this.#node.environment.elapsed();
    if (this.since < 0) this.since = now;
    else this.responseTime = Math.min(this.responseTime, now - this.since);
    this.peerId ||= messages.nodeIdOf(message);
    // A forward has no stamps, and so no flag.
    if (messages.addressesOf(message).alternate !== null) return;
    this.#beganAt = Math.min(this.busySince, now);
    this.#readStamps(message);
    if (this.#peersFlag === flags.receipt) this.#unconfirmedAt = Number.NEGATIVE_INFINITY;
    this.#readInfos(message);
    const isPartial = this.#peersFlag === flags.moreFollows || (isDelta && this.#peersFlag === flags.catchingUp);
    if (isPartial) extension.transferredAt = now;
    if ((isDelta || isPartial) && (extension.phase === "empty" || extension.phase === "catching up"))
      extension.phase = isPartial ? "catching up" : "complete";
    if (isDelta && this.#peersFlag === flags.wantsReceipt) {
      this.#owesReceipt = true;
      this.#sendSoon();
    }
  }

  #readStamps(message: MessageId): void {
    const { records, store } = this.#node;
    this.#peersFlag = flags.none;
    for (let place = records.messages.changeCountOf(message) - 1; place >= 0; place--) {
      const origin = records.messages.changedNodeAt(message, place);
      const stamp = records.messages.changedStampAt(message, place);
      if (origin === flagId) this.#peersFlag = stamp;
      if (origin <= 0) continue;
      if (origin === store.nodeId) this.confirmed = stamp;
      this.#extension.hooks?.heard(origin, stamp);
    }
  }

  #readInfos(message: MessageId): void {
    const { records, store } = this.#node;
    const { messages, infos } = records;
    const { hooks } = this.#extension;
    for (let place = messages.infoCountOf(message) - 1; place >= 0; place--) {
      const { key, nodeId, originStamp, time } = infos.recordOf(messages.infoAt(message, place));
      hooks?.heard(nodeId, originStamp);
      const held = key.text === sentinelKey ? store.heldUnder(key.index) : noInfo;
      if (held !== noInfo && infos.timeOf(held) === time) hooks?.repeatedSentinel(this);
    }
  }
}
