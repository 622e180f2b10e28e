import type { MessagePort } from "node:worker_threads";
import type { Log } from "../../node/grpc/log.ts";
import { paths } from "../../node/grpc/paths.ts";
import { PingService } from "../../node/grpc/ping-service.ts";
import type { RpcStream, RpcStreamHandler } from "../../node/grpc/rpc-calls.ts";
import { defaultLimits, RpcServer } from "../../node/grpc/rpc-server.ts";
import type { Waker } from "../../runner/threads/waker.ts";
import type { GrpcCommand, GrpcEvent } from "./grpc-messages.ts";

/** Runs the gRPC servers of some hosts for a run, which is at the other end of `port`. Wakes it for each message. */
export function serveRun(port: Pick<MessagePort, "on" | "postMessage" | "close">, waker: Waker): void {
  const servers = new Map<number, RpcServer>();
  const streams = new Map<number, RpcStream>();
  let accepted = 0;
  const report = (event: GrpcEvent) => {
    port.postMessage(event);
    waker.wake();
  };

  const serve = async (server: number, clusterId: Uint8Array) => {
    const pings = new PingService({ clusterId, nodeId: () => server, log });
    const accept = (opened: RpcStream): RpcStreamHandler => {
      const stream = ++accepted;
      streams.set(stream, opened);
      report({ type: "accepted", stream, server, peer: opened.peer });
      return {
        // A copy, since what is cloned for the other thread is the whole buffer that a message is a part of.
        received: (message) => report({ type: "received", stream, message: new Uint8Array(message) }),
        closed(reason) {
          streams.delete(stream);
          report({ type: "closed", stream, reason });
        },
      };
    };
    const methods = {
      unary: { [paths.ping]: (request: Uint8Array, peer: string) => pings.answer(request, peer) },
      streams: { [paths.gossip]: accept },
    };
    const listening = new RpcServer({ methods, credentials: null, limits: defaultLimits, log });
    servers.set(server, listening);
    report({ type: "listens", server, port: (await listening.listen({ host: "127.0.0.1", port: 0 })).port });
  };

  const send = (stream: number, message: Uint8Array) => {
    const found = streams.get(stream);
    if (found === undefined) return;
    const wasBlocked = found.isBlocked;
    found.send(message);
    if (wasBlocked || !found.isBlocked) return;
    report({ type: "blocked", stream, isBlocked: true });
    found.whenFree(() => report({ type: "blocked", stream, isBlocked: false }));
  };

  const close = (stream: number, reason: string | null) => {
    streams.get(stream)?.close(reason);
    streams.delete(stream);
  };

  const end = () => {
    for (const stream of [...streams.keys()]) close(stream, null);
    for (const server of servers.values()) void server.close();
    port.close();
  };

  port.on("message", (command: GrpcCommand) => {
    switch (command.type) {
      case "serve":
        void serve(command.server, command.clusterId);
        break;
      case "stop":
        void servers.get(command.server)?.close();
        servers.delete(command.server);
        break;
      case "send":
        send(command.stream, command.message);
        break;
      case "close":
        close(command.stream, command.reason);
        break;
      case "end":
        end();
        break;
    }
  });
}

/** The nodes of a run log nothing. */
const log: Log = () => {};
