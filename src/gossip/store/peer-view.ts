import type { GossipOptions } from "../releases/options.ts";
import { type Stamp, stampEntryLength } from "../stamp.ts";
import type { StampEntries } from "../wire/message-stamps.ts";
import {
  envelopeLength,
  type Identity,
  identityLength,
  type RequestKind,
  type ResponseKind,
  serverIdentityLength,
} from "../wire/messages.ts";
import type { HighWater } from "./high-water.ts";
import type { InfoStore } from "./infostore.ts";
import { beforeAll } from "./log.ts";
import type { Delta } from "./records/info-table.ts";
import { IntList } from "./records/int-list.ts";
import type { MessageId } from "./records/message-records.ts";
import type { MessageSender } from "./records/message-view.ts";
import type { Records } from "./records/records.ts";
import type { StampMapId } from "./records/stamp-maps.ts";

export type PeerView = StampMapId;

/**
 * What a node knows about the other end of each of its streams, and the messages that follow from that. A view is a map
 * of the peer's stamps (the "remote stamps" of V2 and L2), with how far the stream has come in the store's arrivals and
 * in the changes of the node's stamps. Both are `beforeAll` until their first use.
 *
 * Rules: V2, V3, V4.6, V6, L2, L4, L7, S7, A.4.
 */
export class PeerViews implements MessageSender {
  readonly highWater: HighWater;
  readonly identity: Identity;
  readonly #identityLength: number;
  readonly #options: GossipOptions;
  readonly #store: InfoStore;
  readonly #records: Records;
  /**
   * With `resend: replace`: the keys that were sent last, and are sent again until the peer's stamps cover them (V6).
   */
  readonly #unconfirmed: Map<PeerView, IntList> | null;

  constructor(node: { options: GossipOptions; store: InfoStore; records: Records; identity: Identity }) {
    this.highWater = node.store.highWater;
    this.identity = node.identity;
    this.#identityLength = identityLength(node.identity);
    this.#options = node.options;
    this.#store = node.store;
    this.#records = node.records;
    this.#unconfirmed = node.options.resend === "replace" ? new Map() : null;
  }

  /** The view of a new stream, which has to close it. */
  open(): PeerView {
    const { stampMaps } = this.#records;
    const view = stampMaps.create();
    stampMaps.setInfoPosition(view, beforeAll);
    stampMaps.setStampVersion(view, beforeAll);
    this.#unconfirmed?.set(view, new IntList());
    return view;
  }

  close(view: PeerView): void {
    this.#unconfirmed?.delete(view);
    this.#records.stampMaps.free(view);
  }

  /**
   * Learns from the stamps of a message. Since a peer's stamps only grow while a stream lasts, merging them is the same
   * as replacing those of its last message; the versions differ in whether stamps of sent infos are added (`resend`).
   */
  learn(view: PeerView, message: MessageId): void {
    const { messages, stampMaps } = this.#records;
    const count = messages.changeCountOf(message);
    for (let place = 0; place < count; place++)
      stampMaps.ratchet(view, messages.changedNodeAt(message, place), messages.changedStampAt(message, place));
  }

  /** Learns from the infos of a message: their sender has their stamps. */
  infer(view: PeerView, message: MessageId): void {
    const { messages, infos, stampMaps } = this.#records;
    for (let place = messages.infoCountOf(message) - 1; place >= 0; place--) {
      const received = messages.infoAt(message, place);
      stampMaps.ratchet(view, infos.originOf(received), infos.originStampOf(received));
    }
  }

  /** The infos that the peer lacks; the first delta of a stream also carries the markers (V3, L4). */
  nextDelta(view: PeerView): Delta {
    const store = this.#store;
    const { stampMaps } = this.#records;
    const position = stampMaps.infoPositionOf(view);
    const unconfirmed = this.#unconfirmed?.get(view);
    const delta =
      position === beforeAll
        ? store.delta(view, this.#options.startMarkers)
        : store.deltaSince(position, view, unconfirmed);
    stampMaps.setInfoPosition(view, store.arrivals.end);
    if (unconfirmed === undefined) this.countAsKnown(view, delta);
    else this.#awaitConfirmation(unconfirmed, delta);
    return delta;
  }

  /** Whether the stream's first delta has been made. */
  hasBegun(view: PeerView): boolean {
    return this.#records.stampMaps.infoPositionOf(view) !== beforeAll;
  }

  /**
   * The infos that have arrived since the last call or delta, and that the peer lacks. The caller has to see that it
   * gets them.
   */
  news(view: PeerView): Delta {
    const { stampMaps } = this.#records;
    const news = this.#store.deltaSince(stampMaps.infoPositionOf(view), view, undefined);
    stampMaps.setInfoPosition(view, this.#store.arrivals.end);
    return news;
  }

  /** The node's stamps that have changed since the last call or message, or those of them that are wanted. */
  untold(view: PeerView, isWanted?: (nodeId: number, stamp: Stamp) => boolean): StampEntries {
    const { stampMaps } = this.#records;
    const changed = this.highWater.changedSince(stampMaps.stampVersionOf(view));
    stampMaps.setStampVersion(view, this.highWater.version);
    const entries: [number, Stamp][] = [];
    for (let place = 0; place < changed.length; place++) {
      const nodeId = changed.at(place);
      const stamp = this.highWater.get(nodeId);
      if (isWanted?.(nodeId, stamp) ?? true) entries.push([nodeId, stamp]);
    }
    return entries;
  }

  /** Like `untold`, without the stamps that have crossed this link already. The peer's own confirms its writes. */
  notImplied(view: PeerView, peerId: number): StampEntries {
    const { stampMaps } = this.#records;
    return this.untold(view, (id, stamp) => id === peerId || stampMaps.get(view, id) !== stamp);
  }

  countAsKnown(view: PeerView, delta: Delta): void {
    const { infos, stampMaps } = this.#records;
    for (let row = 0; row < delta.length; row++) {
      const info = delta.infoAt(row);
      stampMaps.ratchet(view, infos.originOf(info), infos.originStampOf(info));
    }
  }

  #awaitConfirmation(keys: IntList, delta: Delta): void {
    keys.length = 0;
    for (let row = 0; row < delta.length; row++) keys.push(this.#records.infos.keyOf(delta.infoAt(row)));
  }

  /** The next message to the peer, with these infos and the node's stamps. The caller has to release it. */
  compose(view: PeerView, kind: RequestKind | ResponseKind, delta: Delta): MessageId {
    const { messages, stampMaps } = this.#records;
    const { nodeId } = this.#store;
    const changed = this.highWater.changedSince(stampMaps.stampVersionOf(view));
    stampMaps.setStampVersion(view, this.highWater.version);
    const message = messages.create(kind, nodeId, delta.length, changed.length);
    const infos = this.#writeInfos(message, delta);
    const stamps = this.#writeStamps(message, changed);
    messages.setLengths(message, infos + stamps + this.#identityIn(kind) + envelopeLength(nodeId, null), infos);
    if (kind === "request-first") messages.setAddresses(message, { identity: this.identity, alternate: null });
    return message;
  }

  /** Like `compose`, but with exactly these stamps, and by default with the identity only in the first Request. */
  composeWith(
    stamps: StampEntries,
    kind: RequestKind | ResponseKind,
    delta: Delta,
    repeatsIdentity = false,
  ): MessageId {
    const { messages } = this.#records;
    const { nodeId } = this.#store;
    const message = messages.create(kind, nodeId, delta.length, stamps.length);
    const infos = this.#writeInfos(message, delta);
    let ofStamps = 0;
    for (const [place, [origin, stamp]] of stamps.entries()) {
      messages.setChange(message, place, origin, stamp);
      ofStamps += stampEntryLength(origin, stamp);
    }
    messages.setStampSizes(message, stamps.length, ofStamps);
    const identity = kind === "request-delta" && !repeatsIdentity ? 0 : this.#identityIn(kind);
    messages.setLengths(message, infos + ofStamps + identity + envelopeLength(nodeId, null), infos);
    if (kind === "request-first") messages.setAddresses(message, { identity: this.identity, alternate: null });
    return message;
  }

  /** Like `compose`, with further entries among the stamps. */
  composeFlagged(view: PeerView, flags: StampEntries, kind: RequestKind | ResponseKind, delta: Delta): MessageId {
    const untold = this.untold(view);
    const stamps = this.#options.highWaterStamps === "full" ? this.highWater.entries() : untold;
    return this.composeWith([...flags, ...stamps], kind, delta, true);
  }

  // These return the encoded length of their part.

  #writeInfos(message: MessageId, delta: Delta): number {
    const { messages, infos } = this.#records;
    let length = 0;
    for (let row = 0; row < delta.length; row++) {
      const info = delta.infoAt(row);
      infos.retain(info);
      length += messages.setInfo(message, row, info, delta.peerAt(row));
    }
    return length;
  }

  #writeStamps(message: MessageId, changed: IntList): number {
    const { messages } = this.#records;
    const { highWater } = this;
    const isFull = this.#options.highWaterStamps === "full";
    let length = isFull ? highWater.length : 0;
    for (let place = 0; place < changed.length; place++) {
      const nodeId = changed.at(place);
      const stamp = highWater.get(nodeId);
      messages.setChange(message, place, nodeId, stamp);
      if (!isFull) length += stampEntryLength(nodeId, stamp);
    }
    messages.setStampSizes(message, isFull ? highWater.count : changed.length, length);
    return length;
  }

  #identityIn(kind: RequestKind | ResponseKind): number {
    if (kind === "request-delta") return this.#options.identity === "every-request" ? this.#identityLength : 0;
    return kind === "request-first" ? this.#identityLength : serverIdentityLength;
  }
}
