import type { Duration } from "../../../kernel/time.ts";
import type { NodeParts } from "../parts.ts";
import type { Platform } from "../platform.ts";
import type { Deadlines } from "./deadlines.ts";

/**
 * Gives suspects more time while a node has reason to doubt its own paths, as Lifeguard does (Dadgar, Phillips and Currey,
 * 2018): a member may have answered over a link that has broken since. A single failure gives no such reason.
 */
export class LocalHealth {
  /** No suspect fails before then, as `Platform.elapsed`. */
  holdsUntil = Number.NEGATIVE_INFINITY;
  readonly #platform: Platform;
  readonly #deadlines: Pick<Deadlines, "dueWithin">;
  /** Whether deadlines were running when the sentinel stopped; null while it arrives. */
  #wasWaiting: boolean | null = null;
  /** As `Platform.elapsed`. */
  #doubtsUntil = Number.NEGATIVE_INFINITY;

  constructor({ platform }: NodeParts, deadlines: Pick<Deadlines, "dueWithin">) {
    this.#platform = platform;
    this.#deadlines = deadlines;
  }

  /** To be called once a tick while the sentinel is overdue. An outage does not delay the suspicions that it causes. */
  missedSentinel(): void {
    const { rollCall, tick } = this.#platform.timing;
    this.#wasWaiting ??= this.#deadlines.dueWithin(rollCall).length > 0;
    if (this.#wasWaiting) this.#hold(2 * tick);
  }

  /** Under a new root the node may still be cut off, by a link that has yet to time out. */
  heardSentinel(isNewRoot: boolean): void {
    if (this.#wasWaiting && isNewRoot) this.#doubt(this.#platform.timing.suspicion);
    this.#wasWaiting = null;
  }

  /** A sign of a partial partition. The extension outlasts the keepalive timeout of a relay that dies meanwhile. */
  heardLateAnswer(): void {
    this.#doubt(this.#platform.timing.rollCall);
  }

  /** The new suspect may have been the relay to earlier ones, so they get as long as it does. */
  heardSuspicion(): void {
    if (this.#platform.elapsed() < this.#doubtsUntil) this.#hold(this.#platform.timing.suspicion);
  }

  #hold(span: Duration): void {
    this.holdsUntil = Math.max(this.holdsUntil, this.#platform.elapsed() + span);
  }

  #doubt(span: Duration): void {
    this.#doubtsUntil = Math.max(this.#doubtsUntil, this.#platform.elapsed() + span);
    this.#hold(span);
  }
}
