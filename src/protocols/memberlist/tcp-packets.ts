import type { Cancellable, Size } from "../protocol.ts";
import type { MemberContext } from "./context.ts";
import type { MemberlistPacket } from "./wire/messages.ts";

/** A type byte, the length of the sender's address, and an MD5 digest. */
const packetFraming = 18;

/** dskit's transport: each packet has a TCP connection of its own, and only a few may be connecting at once. */
export class TcpPackets {
  readonly #context: MemberContext;
  readonly #framing: number;
  #writers = 0;
  readonly #waiting: { readonly write: () => void; readonly timer: Cancellable }[] = [];

  constructor(context: MemberContext) {
    this.#context = context;
    this.#framing = packetFraming + context.codec.addressOf(context.host.id).length;
  }

  send(to: number, packet: MemberlistPacket, size: Size & { readonly compressed: number }): void {
    const { maxConcurrentWrites, acquireWriterTimeout } = this.#context.options;
    const framed = { ...size, bytes: size.bytes + this.#framing, compressed: size.compressed + this.#framing };
    const write = () => this.#write(to, packet, framed);
    if (this.#writers < maxConcurrentWrites) write();
    else this.#waiting.push({ write, timer: this.#context.host.after(acquireWriterTimeout, () => this.#dropOldest()) });
  }

  /** All wait equally long, so it is the oldest whose time is up. */
  #dropOldest(): void {
    this.#waiting.shift();
    this.#context.count("droppedPackets");
  }

  #write(to: number, packet: MemberlistPacket, size: Size): void {
    const { host, options } = this.#context;
    this.#writers++;
    const finish = () => {
      timer.cancel();
      stream.abort();
      this.#writers--;
      const next = this.#waiting.shift();
      next?.timer.cancel();
      next?.write();
    };
    const opened = () => {
      stream.send(packet, size);
      stream.close();
      finish();
    };
    const timer = host.after(options.packetDialTimeout, finish);
    const stream = host.connect(to, { opened, receive: () => {}, closed: finish });
  }
}
