import dgram from "node:dgram";
import net from "node:net";
import {
  BaseHandle,
  drainMicrotasks,
  type HandleFactory,
  type HandleRequest,
  type SocketName,
  StreamHandle,
} from "./node-internals.ts";

class EchoHandle extends StreamHandle {
  connect(request: HandleRequest): number {
    process.nextTick(() => request.oncomplete(0, this, request, true, true));
    return 0;
  }

  readStart(): void {}

  protected write(_: HandleRequest, data: Buffer): number {
    process.nextTick(() => this.emitRead(new Uint8Array(data)));
    return 0;
  }
}

class BoundHandle extends BaseHandle {
  listen(): void {}
  bind(): void {}
  recvStart(): void {}
  getsockname(name: SocketName): void {
    name.port = 7;
  }
}

/** The handles that `testInternals` expects. They touch no network, real or simulated. */
export const selfTestHandles: Pick<HandleFactory, "tcp" | "listener" | "udp"> = {
  tcp: () => new EchoHandle(),
  listener: () => new BoundHandle(),
  udp: () => new BoundHandle(),
};

/** Throws unless the internals of this Node.js behave as node-internals.ts assumes. */
export function testInternals(): void {
  let [hasDrained, echo] = [false, ""];
  Promise.resolve().then(() =>
    process.nextTick(() => {
      hasDrained = true;
    }),
  );
  drainMicrotasks();
  if (!hasDrained) throw new Error("microtasks cannot be drained");
  net
    .connect(0, "127.0.0.1")
    .on("data", (data) => {
      echo += data;
    })
    .write("echo");
  const bound = [net.createServer().listen(0, "127.0.0.1"), dgram.createSocket("udp4").bind(0, "127.0.0.1")];
  drainMicrotasks();
  if (echo !== "echo" || bound.some((socket) => Object(socket.address()).port !== 7))
    throw new Error("the handles of sockets cannot be replaced");
}
