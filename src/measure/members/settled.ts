import type { Duration, Time } from "../../kernel/time.ts";
import type { PeerState } from "../../protocols/protocol.ts";
import type { Quiet } from "../faults/faults.ts";
import { LivenessProbe } from "../world/liveness.ts";
import type { MemberKey } from "./alarms.ts";

/**
 * Finds the spans in which the cluster was at rest: no connection was opened, closed or refused, no view changed, and
 * no live node suspected another.
 */
export class SettledProbe extends LivenessProbe {
  readonly #settle: Duration;
  readonly #quiet: Quiet[] = [];
  /** The members that each observer suspects. */
  readonly #suspects = new Map<number, Set<MemberKey>>();
  readonly #downSince = new Map<MemberKey, Time>();
  /** The number of suspicions that live observers hold. */
  #pending = 0;
  #lastChange: Time = 0;

  constructor(settle: Duration) {
    super();
    this.#settle = settle;
  }

  /** The quiet spans that lasted at least the settle time, in order. */
  quiet(): readonly Quiet[] {
    return this.#quiet;
  }

  connection(time: Time): void {
    this.#changed(time);
  }

  viewChanged(time: Time, node: number, peer: MemberKey, state: PeerState): void {
    // The cluster was not at rest between an outage and its detection either.
    this.#changed(time, state === "alive" ? time : this.#downSince.get(peer));
    const suspects = this.#suspects.get(node);
    if ((suspects?.has(peer) ?? false) === (state === "suspect")) return;
    if (state === "suspect") this.#suspects.set(node, (suspects ?? new Set<MemberKey>()).add(peer));
    else suspects?.delete(peer);
    if (this.isLive(node)) this.#pending += state === "suspect" ? 1 : -1;
  }

  replaced(time: Time, node: number, life: number): void {
    const former = `${node} ${life}`;
    this.#downSince.set(former, this.#downSince.get(node) ?? time);
    for (const suspects of this.#suspects.values()) if (suspects.delete(node)) suspects.add(former);
  }

  formerViewChanged(time: Time, node: number, peer: number, state: PeerState, life: number): void {
    this.viewChanged(time, node, `${peer} ${life}`, state);
  }

  ended(time: Time): void {
    this.#changed(time);
  }

  protected liveChanged(time: Time, node: number, isLive: boolean): void {
    if (isLive) this.#downSince.delete(node);
    else this.#downSince.set(node, time);
    const count = this.#suspects.get(node)?.size ?? 0;
    if (count > 0) this.#changed(time);
    this.#pending += isLive ? count : -count;
  }

  protected override memoryLost(_: Time, node: number): void {
    this.#suspects.delete(node);
  }

  #changed(time: Time, quietUntil = time): void {
    const from = this.#lastChange;
    if (this.#pending === 0 && quietUntil - from >= this.#settle) this.#quiet.push({ from, to: quietUntil });
    this.#lastChange = time;
  }
}
