import type { Size, Stream } from "../../protocols/protocol.ts";

/** All that a protocol's code can reach of a `StreamChannel`. */
export class HostedStream implements Stream {
  readonly peer: number;
  readonly #channel: Stream;

  constructor(channel: Stream) {
    this.peer = channel.peer;
    this.#channel = channel;
  }

  send(message: unknown, size: Size | number): void {
    this.#channel.send(message, size);
  }

  close(): void {
    this.#channel.close();
  }

  abort(): void {
    this.#channel.abort();
  }
}
