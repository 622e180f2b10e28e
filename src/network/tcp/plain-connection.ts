import type { Timer } from "../../kernel/scheduler.ts";
import { type Duration, second } from "../../kernel/time.ts";
import type { Endpoint } from "../endpoint.ts";
import { Connection } from "./connection.ts";
import { other, type Side, type Stream, type StreamEnd } from "./stream.ts";
import type { Transport } from "./transport.ts";

/** How long a socket that its process has closed waits for the other side (Linux's tcp_fin_timeout). */
const orphanTimeout: Duration = 60 * second;

/**
 * A TCP connection that is its one stream: it has no heartbeats, so silence goes unnoticed, and it ends with a FIN from
 * each side.
 */
export class PlainConnection extends Connection {
  readonly #network: Transport;
  /** The sides that have sent their FIN. */
  #closed: readonly Side[] = [];
  #orphanTimer: Timer | null = null;

  constructor(network: Transport, dialer: Endpoint, target: Endpoint) {
    super(network, dialer, target);
    this.#network = network;
  }

  override get isShared(): boolean {
    return false;
  }

  protected override keepAlive(): void {}

  override watch(): void {}

  override sendEnd(end: StreamEnd, reason: string | null): void {
    this.#closed = this.#closed.concat(end.side);
    this.#orphanTimer ??= this.#network.scheduler.schedule(
      orphanTimeout,
      () => this.#orphaned(end.side),
      end.carrier.from.id,
    );
    super.sendEnd(end, reason);
  }

  override streamEnded(stream: Stream): void {
    super.streamEnded(stream);
    const [first, last] = this.#closed;
    if (first === undefined || last !== undefined || !this.from(other(first)).isAlive) this.#forget();
    else this.transmit(other(first), this.#network.overhead.endStream, () => this.#forget());
  }

  override fail(side: Side, reason: string): void {
    super.fail(side, reason);
    // No process has accepted it, so none would ever close the other side.
    if (side === 0 && !this.isUp) super.fail(1, reason);
  }

  /** The other side may not have heard of the end; it goes on unless its process has closed it too. */
  #orphaned(side: Side): void {
    if (this.#closed.length === 2) this.#forget();
    else this.fail(side, "closed");
  }

  #forget(): void {
    this.#orphanTimer?.cancel();
    this.fail(0, "closed");
    this.fail(1, "closed");
  }
}
