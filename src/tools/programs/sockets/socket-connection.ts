import type { Endpoint } from "../../../network/endpoint.ts";
import { Connection } from "../../../network/tcp/connection.ts";
import type { ConnectionFailure } from "../../../network/tcp/failure.ts";
import { ControlPacket } from "../../../network/tcp/packet.ts";
import type { Side, StreamEnd } from "../../../network/tcp/stream.ts";
import type { Transport } from "../../../network/tcp/transport.ts";
import { SocketBuffer } from "./socket-buffer.ts";

/** A TCP connection between two sockets of programs: a closed port refuses it, and each direction ends by itself. */
export class SocketConnection extends Connection {
  readonly #network: Transport;
  readonly #isPortOpen: () => boolean;
  /** By side. */
  readonly #buffers: SocketBuffer[] = [];
  #finsArrived = 0;

  constructor(network: Transport, dialer: Endpoint, target: Endpoint, isPortOpen: () => boolean) {
    super(network, dialer, target);
    this.#network = network;
    this.#isPortOpen = isPortOpen;
  }

  override get isShared(): boolean {
    return false;
  }

  protected override isListening(): boolean {
    return super.isListening() && this.#isPortOpen();
  }

  protected override keepAlive(): void {}

  override watch(): void {}

  /** Gives an end its send buffer, once the handshake is done. */
  openBuffer(end: StreamEnd): SocketBuffer {
    const buffer = new SocketBuffer(this.#network.scheduler, this.from(end.side), end);
    this.#buffers[end.side] = buffer;
    return buffer;
  }

  override endStreams(side: Side): void {
    this.#buffers[side]?.flush();
    super.endStreams(side);
    this.from(side).sendQueue?.flush();
  }

  /** A keepalive probe, or its answer. */
  probe(side: Side, onArrival: () => void): void {
    const carrier = this.from(side);
    const cost = { content: this.#network.overhead.acknowledgement, tls: 0, headers: 0 };
    if (carrier.isAlive) carrier.transmit(new ControlPacket({ carrier, cost, component: "heartbeat", onArrival }));
  }

  /** Sends this side's FIN. When both have arrived, the connection ends with the reason "closed". */
  shutDown(side: Side, onArrival: () => void): void {
    if (!this.from(side).isAlive) return;
    this.transmit(side, this.#network.overhead.endStream, () => {
      onArrival();
      if (++this.#finsArrived < 2) return;
      this.fail(0, "closed");
      this.fail(1, "closed");
    });
  }

  /** Drops what this side has not sent, and resets the other. */
  abort(side: Side): void {
    if (!this.from(side).isAlive) return;
    this.fail(side, "closed");
    if (this.isUp) this.reset(side);
  }

  override fail(side: Side, reason: ConnectionFailure): void {
    super.fail(side, reason);
    // No process has accepted it, so none would ever close the other side.
    if (side === 0 && !this.isUp) super.fail(1, reason);
  }
}
