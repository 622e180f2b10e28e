import type { Neighbour } from "../../gossip/extension/extension.ts";
import { closeCodeOf, isRejection } from "../../gossip/peers/close-reason.ts";
import { type Duration, hour, minute } from "../../kernel/time.ts";
import type { Platform } from "../app/platform.ts";
import type { Contact } from "../grpc/handshake.ts";
import { reusedAddress, withHint } from "./dial-hints.ts";

/** The last failed dial of an address. Times are `Platform.elapsed`. */
interface Failure {
  readonly text: string;
  readonly at: number;
  /** Since when something has replied there, but sent no gossip; infinite if nothing has replied. */
  readonly refusedSince: number;
}

/** In ticks. A failure outlasts the pause until the next redial, and a goodbye all redials of its address. */
const keptFor = { newRefusal: 12, failure: 90, goodbye: 660 };

/**
 * Says why a ready node cannot reach its peers, from the dials that it makes anyway. A dead member is no such problem
 * while the node has other links. A live peer that refuses it is: the cluster splits when the present links end.
 */
export class Reachability {
  readonly #platform: Platform;
  readonly #links: ReadonlySet<Neighbour>;
  /** By address, oldest first. */
  readonly #failures = new Map<string, Failure>();
  /** When a member left each address, which may then pass to a stranger. */
  readonly #goodbyes = new Map<string, number>();
  #haveAllLeft = false;
  #healthyAt: number;
  #warnedAt = Number.NEGATIVE_INFINITY;
  #pause: Duration = minute;

  constructor(platform: Platform, links: ReadonlySet<Neighbour>) {
    this.#platform = platform;
    this.#links = links;
    this.#healthyAt = platform.elapsed();
  }

  get problem(): string | null {
    const refusal = this.#refusal();
    const { id, founds, join } = this.#platform;
    // The last node of a cluster is fine as long as new nodes will find it, so only if it is a seed.
    if ((this.#haveAllLeft && founds) || [...this.#links].some(({ peerId }) => peerId !== 0 && peerId !== id))
      return refusal === undefined ? null : `the node cannot connect to ${refusal.text}`;
    const failure =
      refusal ?? [...this.#failures].findLast(([address]) => !this.#haveAllLeft || join.includes(address))?.[1];
    return failure === undefined ? null : `the node cannot reach any peer: ${failure.text}`;
  }

  /** As `Handshake.failed`. */
  failed(address: string, reason: string, contact: Contact): void {
    const [at, code] = [this.#platform.elapsed(), closeCodeOf(reason)];
    const isStranger = code === "foreignCluster" || code === "clusterMismatch" || this.#goodbyes.has(address);
    const isPeer = !reason.includes(reusedAddress) && (!isStranger || this.#platform.join.includes(address));
    const isRefusal = contact === "replied" && isPeer && !isRejection(code);
    const since = Math.min(at, this.#failures.get(address)?.refusedSince ?? at);
    const refusedSince = isRefusal ? since : Number.POSITIVE_INFINITY;
    this.#failures.delete(address);
    this.#failures.set(address, { text: `${address}: ${withHint(reason)}`, at, refusedSince });
  }

  served(address: string): void {
    this.#failures.delete(address);
  }

  joined(address: string): void {
    this.#failures.delete(address);
    this.#goodbyes.delete(address);
    this.#haveAllLeft = false;
  }

  saidGoodbye(address: string, wasLastPeer: boolean): void {
    this.#failures.delete(address);
    this.#goodbyes.set(address, this.#platform.elapsed());
    this.#haveAllLeft = wasLastPeer;
  }

  /** To be called every tick once the node is ready. Warnings of a lasting problem back off from a minute to an hour. */
  tick(): void {
    const now = this.#platform.elapsed();
    const { tick, failureTimeout } = this.#platform.timing;
    for (const [address, { at }] of this.#failures)
      if (now - at > keptFor.failure * tick) this.#failures.delete(address);
    for (const [address, at] of this.#goodbyes) if (now - at > keptFor.goodbye * tick) this.#goodbyes.delete(address);
    const { problem } = this;
    if (problem === null) [this.#healthyAt, this.#pause] = [now, minute];
    if (problem === null || now - this.#warnedAt < this.#pause) return;
    // Its peers may only be restarting.
    if (this.#refusal() === undefined && now - this.#healthyAt < failureTimeout) return;
    if (this.#warnedAt > this.#healthyAt) this.#pause = Math.min(2 * this.#pause, hour);
    this.#warnedAt = now;
    this.#platform.advise?.(problem);
  }

  /**
   * A server that is shutting down also refuses callers, but only for a moment. And a refusal that is not repeated says
   * nothing of the present: most nodes stop dialling once they have a link, while the others only back off.
   */
  #refusal(): Failure | undefined {
    const { tick } = this.#platform.timing;
    const now = this.#platform.elapsed();
    return [...this.#failures.values()].findLast(({ at, refusedSince }) => {
      const lasted = at - refusedSince;
      return lasted >= tick && now - at < lasted + keptFor.newRefusal * tick;
    });
  }
}
