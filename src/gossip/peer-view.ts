import type { Stamps } from "./high-water.ts";
import { type Info, noInfos } from "./info.ts";
import type { InfoStore } from "./infostore.ts";
import { LogReader } from "./log.ts";
import type { GossipOptions } from "./options.ts";
import { StampMap } from "./stamp-map.ts";

/**
 * What one end of a stream knows about the other: which infos it has (the "remote stamps" of V2 and L2) and which stamps it was sent.
 *
 * Rules: V2, V3, V4.6, V6, L2, L4, L7, S7.
 */
export class PeerView {
  readonly #options: GossipOptions;
  readonly #store: InfoStore;
  readonly #remote = new StampMap();
  /** Reads the changes of the node's stamps; closed before the first message. */
  readonly #stampReader = new LogReader();
  /** Reads the node's arrivals: what it has read was sent, or was known to the peer. Closed before the first delta. */
  readonly #infoReader = new LogReader();
  #isEnded = false;
  /** What was sent last and is sent again until the peer's stamps cover it (V6, `resend: replace`). */
  #unconfirmed: readonly Info[] = noInfos;

  constructor({ options, store }: { readonly options: GossipOptions; readonly store: InfoStore }) {
    this.#options = options;
    this.#store = store;
  }

  /** To be called when the stream has ended: until then, the node keeps all that the stream has not sent. */
  end(): void {
    const { highWater, arrivals } = this.#store;
    highWater.changes.close(this.#stampReader);
    arrivals.close(this.#infoReader);
    this.#unconfirmed = noInfos;
    this.#isEnded = true;
  }

  /**
   * Learns from the stamps of a message. Since a peer's stamps only grow while a stream lasts, merging them is the same as replacing those of its last
   * message; the versions differ in whether stamps of sent infos are added (`resend`).
   */
  learn(stamps: Stamps): void {
    stamps.mergeInto(this.#remote);
  }

  /** The infos that the peer lacks; the first delta of a stream also carries the markers (V3, L4). */
  nextDelta(): readonly Info[] {
    const store = this.#store;
    const reader = this.#infoReader;
    const delta = reader.isOpen
      ? store.deltaSince(reader, this.#remote, this.#unconfirmed)
      : store.delta(this.#remote, this.#options.startMarkers);
    if (!reader.isOpen && !this.#isEnded) store.arrivals.open(reader);
    if (this.#options.resend === "replace") this.#unconfirmed = delta;
    else for (const info of delta) this.#remote.ratchet(info.nodeId, info.originStamp);
    return delta;
  }

  /** The stamps for the next message to the peer. */
  stampsToSend(): Stamps {
    const { highWater } = this.#store;
    if (this.#stampReader.isOpen) return highWater.next(this.#stampReader, this.#options.highWaterStamps === "full");
    if (!this.#isEnded) highWater.changes.open(this.#stampReader);
    return highWater.all();
  }
}
