import type { ServerStream } from "../../gossip/environment.ts";
import type { Gossip } from "../../gossip/gossip.ts";
import type { RequestKind, Response } from "../../gossip/wire/messages.ts";
import type { Codec } from "../../gossip/wire/wire.ts";
import type { Intake } from "./intake.ts";
import type { RpcStream, RpcStreamHandler } from "./rpc-calls.ts";
import type { GrpcSink } from "./timer-activity.ts";

/** Accepts a stream for the core. */
export function serveGossip(
  stream: RpcStream,
  { gossip, codec, intake }: { gossip: Pick<Gossip, "accept">; codec: Codec; intake: Intake },
): RpcStreamHandler {
  const handler = gossip.accept(new GossipServerStream(stream, codec));
  let kind: RequestKind = "request-first";
  return {
    received(bytes) {
      const request = intake.read(bytes, "request", (message) => codec.decodeRequest(message, kind));
      kind = "request-delta";
      handler.received(request);
    },
    closed: (reason) => handler.closed(reason),
  };
}

class GossipServerStream implements ServerStream, GrpcSink {
  readonly #stream: RpcStream;
  readonly #codec: Codec;

  constructor(stream: RpcStream, codec: Codec) {
    this.#stream = stream;
    this.#codec = codec;
  }

  get isBlocked(): boolean {
    return this.#stream.isBlocked;
  }

  whenFree(callback: () => void): void {
    this.#stream.whenFree(callback);
  }

  send(message: Response): void {
    this.#stream.send(this.#codec.encodeResponse(message));
  }

  fail(error: unknown): void {
    this.#stream.fail(error);
  }

  close(reason: string | null): void {
    this.#stream.close(reason);
  }
}
