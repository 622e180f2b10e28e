// The least that Node's sockets need to talk to each other during the self-test.

import { once } from "node:events";
import type net from "node:net";
import {
  BaseHandle,
  type HandleFactory,
  type HandleRequest,
  type SocketName,
  StreamHandle,
} from "../../../../src/tools/programs/node-internals.ts";
import { errno } from "../../../../src/tools/programs/sockets/ports.ts";

export const testAddress = { host: "127.0.0.1", port: 7 };

let listener: BoundHandle | undefined;

/** Connects to the latest listener. Every write blocks for a tick. */
export class PairedHandle extends StreamHandle {
  #peer: PairedHandle = this;
  #port = 0;

  connect(request: HandleRequest, _address: string, port: number): number {
    [this.#peer, this.#port] = [new PairedHandle(), port];
    this.#peer.#peer = this;
    listener?.onconnection?.(0, this.#peer);
    process.nextTick(() => request.oncomplete(0, this, request, true, true));
    return 0;
  }

  getsockname(name: SocketName): void {
    name.port = this.#port;
  }
  readonly getpeername = this.getsockname;

  readStart(): void {}
  readStop(): void {}
  close(done = () => {}): void {
    process.nextTick(done);
  }
  reset(): void {
    this.#peer.emitRead(errno.ECONNRESET);
  }

  shutdown(request: HandleRequest): number {
    this.#send(request, errno.EOF);
    return 0;
  }

  write(request: HandleRequest, data: Buffer): "pending" {
    this.#send(request, new Uint8Array(data));
    return "pending";
  }

  #send(request: HandleRequest, result: Uint8Array | number): void {
    process.nextTick(() => {
      request.oncomplete(0);
      this.#peer.emitRead(result);
    });
  }
}

/** A listener, or a UDP socket that receives what it sends. */
export class BoundHandle extends BaseHandle {
  onconnection: ((status: number, client: StreamHandle) => void) | undefined;
  onmessage: ((length: number, handle: this, data: Buffer, sender: SocketName) => void) | undefined;
  name: SocketName = {};

  listen(): void {
    listener = this;
  }
  bind(): void {}
  recvStart(): void {}
  getsockname(name: SocketName): void {
    Object.assign(name, this.name);
  }
  send(_request: unknown, [data]: [Buffer], _count: number, port: number, address: string): number {
    this.onmessage?.(data.length, this, data, { address, port });
    return data.length + 1;
  }
}

/** An idle timer of this many milliseconds fires when it is refreshed, which shows that Node.js has found it. */
export const firesOnRefresh = 1;

export const pipeRefusal = new Error("a Unix socket");

export const selfTestHandles: HandleFactory = {
  tcp: () => new PairedHandle(),
  listener: (address, port) => Object.assign(new BoundHandle(), { name: { address, port } }),
  udp: () => new BoundHandle(),
  pipe() {
    throw pipeRefusal;
  },
  idleTimer: (milliseconds, fire) => ({
    refresh: () => milliseconds === firesOnRefresh && process.nextTick(fire),
    close() {},
  }),
  date: () => "then",
  threadPool: () => process.nextTick,
};

/** Makes this the server of all later connections. */
export function listenForTest(server: net.Server): Promise<unknown> {
  return once(server.listen(testAddress), "listening");
}
