import { connect, createServer, type Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { onTestFinished } from "vitest";
import { Gossip, type StartOptions } from "../../../src/node/index.ts";
import type { RealNode } from "../../../src/node/process/real-node.ts";
import { serve } from "../grpc/support.ts";

/** Starts a node for one test. By default no member fails, however busy the machine is. */
export async function start(options: StartOptions = {}): Promise<Gossip> {
  const node = await Gossip.start({ failureTimeout: "2 min", ...options });
  onTestFinished(async () => void ((node as RealNode).hasStopped || (await node.stop())));
  return node;
}

/** A proxy on loopback with a delay (ms) and a rate (B/s) each way, for one test. It cuts once, after `cutAfter` bytes. */
export async function throttlingProxy({
  delay = 0,
  rate = Number.POSITIVE_INFINITY,
  cutAfter = Number.POSITIVE_INFINITY,
} = {}) {
  const sockets = new Set<Socket>();
  let port = 0;
  const forward = (chunk: Buffer, to: Socket) => {
    if (!to.writable) return;
    const before = proxy.bytes;
    proxy.bytes += chunk.length;
    if (before < cutAfter && proxy.bytes >= cutAfter) for (const socket of sockets) socket.end();
    else to.write(chunk);
  };
  const pipe = (from: Socket, to: Socket) => {
    let [queue, freeAt]: [Promise<unknown>, number] = [Promise.resolve(), 0];
    const pass = (length: number, action: () => void) => {
      freeAt = Math.max(freeAt, performance.now()) + (1000 * length) / rate;
      const due = freeAt + delay;
      queue = queue.then(() => due > performance.now() && sleep(due - performance.now())).then(action);
    };
    sockets.add(from);
    from.on("data", (chunk: Buffer) => pass(chunk.length, () => forward(chunk, to)));
    from.on("error", () => {}).on("close", () => pass(0, () => to.end()));
  };
  const server = createServer({ noDelay: true }, (near) => {
    if (proxy.isCut || port === 0) return void near.destroy();
    const far = connect({ port, host: "127.0.0.1", noDelay: true });
    pipe(near, far);
    pipe(far, near);
  });
  const address = await serve(server);
  const proxy = {
    address,
    isCut: false,
    bytes: 0,
    cut(isCut = true) {
      proxy.isCut = isCut;
      if (isCut) for (const socket of sockets) socket.destroy();
    },
    /** Starts the node that others reach through this proxy. */
    async start(options: StartOptions = {}): Promise<Gossip> {
      const node = await start({ ...options, advertise: proxy.address });
      port = (node as RealNode).listensAt.port;
      return node;
    },
  };
  onTestFinished(() => proxy.cut());
  return proxy;
}
