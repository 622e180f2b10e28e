import { type Duration, second } from "../../kernel/time.ts";
import type { Endpoint } from "../endpoint.ts";
import { Connection } from "./connection.ts";
import type { ConnectionFailure } from "./failure.ts";
import { bytesOf } from "./overhead.ts";
import { other, type Side, type Stream, type StreamEnd } from "./stream.ts";
import type { Timeout } from "./timeouts.ts";
import type { Transport } from "./transport.ts";

/** How long a socket that its process has closed waits for the other side (Linux's tcp_fin_timeout). */
export const orphanTimeout: Duration = 60 * second;

/**
 * A TCP connection that is its one stream: it has no heartbeats, so silence goes unnoticed, and it ends with a FIN from
 * each side.
 */
export class PlainConnection extends Connection {
  readonly #network: Transport;
  /** The side that sent the first FIN. */
  #firstClosed: Side | null = null;
  #areBothClosed = false;
  #orphanTimer: Timeout | null = null;

  constructor(network: Transport, dialer: Endpoint, target: Endpoint) {
    super(network, dialer, target);
    this.#network = network;
  }

  override get isShared(): boolean {
    return false;
  }

  protected override limitDial(network: Transport, giveUp: () => void): Timeout {
    return network.dialTimeouts.start(giveUp, this.dialer.id);
  }

  protected override keepAlive(): void {}

  override watch(): void {}

  override sendEnd(end: StreamEnd, reason: string | null): void {
    this.#areBothClosed = this.#firstClosed !== null;
    if (!this.#areBothClosed) this.#chargeSoleRequest(end.stream);
    this.#firstClosed ??= end.side;
    this.#orphanTimer ??= this.#network.orphanTimeouts.start(() => this.#orphaned(end.side), end.carrier.from.id);
    super.sendEnd(end, reason);
  }

  /** Only its end shows that a connection was opened for one message, and so is a part of that message's cost. */
  #chargeSoleRequest({ ends, dialler, listener }: Stream): void {
    this.payer = ends[0].solePayer;
    if (this.payer === null) return;
    const { overhead, scheduler } = this.#network;
    for (const { there, back } of overhead.handshake) {
      this.payer.charge(scheduler.now, dialler, listener, bytesOf(there) + overhead.acknowledgement);
      this.payer.charge(scheduler.now, listener, dialler, bytesOf(back));
    }
  }

  override streamEnded(stream: Stream): void {
    super.streamEnded(stream);
    const first = this.#firstClosed;
    if (first === null || this.#areBothClosed || !this.from(other(first)).isAlive) this.#forget();
    else this.transmit(other(first), this.#network.overhead.endStream, this.#forget.bind(this));
  }

  override fail(side: Side, reason: ConnectionFailure): void {
    super.fail(side, reason);
    // No process has accepted it, so none would ever close the other side.
    if (side === 0 && !this.isUp) super.fail(1, reason);
  }

  /** The other side may not have heard of the end; it goes on unless its process has closed it too. */
  #orphaned(side: Side): void {
    if (this.#areBothClosed) this.#forget();
    else this.fail(side, "closed");
  }

  #forget(): void {
    this.#orphanTimer?.cancel();
    this.fail(0, "closed");
    this.fail(1, "closed");
  }
}
