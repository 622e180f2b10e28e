import { type AddressInfo, connect } from "node:net";
import { Duplex } from "node:stream";
import type { Endpoint } from "../../network/endpoint.ts";
import type { StreamEnd, StreamHandler } from "../../network/tcp/stream.ts";

/**
 * One end of a connection that the scenario's network carries, with its latency, jitter, rates, losses and partitions,
 * in real time. To gRPC it is a socket.
 */
export class Tunnel extends Duplex {
  /** Its end in the scenario's network. */
  readonly outlet: StreamEnd;
  readonly handler: StreamHandler = {
    opened: () => this.#opened(),
    // Later, as the system does: what is due may be done in the middle of a write, and HTTP/2 cannot read then.
    received: (message) => process.nextTick(() => this.push(message)),
    closed: (reason) =>
      process.nextTick(() => {
        if (reason === null) this.push(null);
        else this.destroy(new Error(reason));
      }),
  };
  readonly #enter: (action: () => void) => void;
  readonly #host: Endpoint;
  /** Data to be written once the connection is open; null from then on. */
  #whenOpen: (() => void)[] | null;

  /** Dials, or takes the end of a connection that another host has dialled. `enter` is that of the run. */
  constructor(enter: (action: () => void) => void, host: Endpoint, peer: Endpoint | StreamEnd) {
    super();
    // Prevents an uncaught error after the socket was released; HTTP/2 also learns about errors from "close".
    this.on("error", () => {});
    this.#enter = enter;
    this.#host = host;
    const isDialled = "stream" in peer;
    this.#whenOpen = isDialled ? null : [];
    this.outlet = isDialled ? peer : host.dial(peer, this.handler);
  }

  override _read(): void {}

  override _write(chunk: Buffer, _: string, callback: () => void): void {
    // A copy, since the memory may be used again.
    this.#write(Buffer.from(chunk), callback);
  }

  /** What is written together leaves together, as from a socket. */
  override _writev(chunks: { readonly chunk: Buffer }[], callback: () => void): void {
    this.#write(Buffer.concat(chunks.map(({ chunk }) => chunk)), callback);
  }

  #write(bytes: Buffer, callback: () => void): void {
    this.#enter(() => {
      const send = () => this.#send(bytes, callback);
      if (this.#whenOpen !== null) this.#whenOpen.push(send);
      else if (this.#host.isPaused) this.#host.whenResumed(send);
      else send();
    });
  }

  override _destroy(error: Error | null, callback: (error: Error | null) => void): void {
    this.#enter(() => this.outlet.close());
    callback(error);
  }

  #opened(): void {
    const actions = this.#whenOpen ?? [];
    this.#whenOpen = null;
    for (const action of actions) action();
  }

  #send(bytes: Buffer, callback: () => void): void {
    const { outlet } = this;
    outlet.send(bytes, bytes.length);
    if (outlet.writable || !outlet.isOpen) callback();
    else outlet.whenWritable(callback);
  }
}

/** Connects the end of a tunnel with a server on this machine. `connected` gets the address that the server sees. */
export function leadToServer(tunnel: Tunnel, port: number, connected: (address: string) => void): void {
  const socket = connect({ host: "127.0.0.1", port, noDelay: true });
  socket.on("connect", () => {
    connected(`127.0.0.1:${(socket.address() as AddressInfo).port}`);
    tunnel.pipe(socket);
    socket.pipe(tunnel);
  });
  // Each end is closed by "close" of the other.
  socket.on("error", () => {});
  socket.on("close", () => tunnel.destroy());
  tunnel.on("close", () => socket.destroy());
}
