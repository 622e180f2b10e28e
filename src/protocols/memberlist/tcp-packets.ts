import type { Time } from "../../kernel/time.ts";
import type { Cancellable, Size, Stream, StreamListener } from "../protocol.ts";
import type { Blocked } from "../threads.ts";
import type { MemberContext } from "./context.ts";
import type { PacketSize } from "./wire/envelopes.ts";
import type { MemberlistMessage, MemberlistPacket } from "./wire/messages.ts";

/** A type byte, the length of the sender's address, and an MD5 digest. */
const packetFraming = 18;
/** The header and the digest. */
const smallWrites = 2;

/**
 * dskit's transport: each packet has a TCP connection of its own, and only a few may be connecting at once. A send
 * blocks until a writer takes the packet, or until the packet is dropped for lack of one.
 */
export class TcpPackets {
  readonly #context: MemberContext;
  readonly #framing: number;
  #writers = 0;
  /** Without a pool of writers: the senders that are connecting. */
  #senders = 0;
  #onFlushed: (() => void) | null = null;
  #deadline: DialDeadline | null = null;
  readonly #waiting: { readonly write: PacketWrite; readonly timer: Cancellable }[] = [];

  constructor(context: MemberContext) {
    this.#context = context;
    this.#framing = packetFraming + context.codec.addressOf(context.self).length;
  }

  send(
    to: number,
    packet: MemberlistPacket,
    { kind, bytes, compressed, items, parts, background }: PacketSize,
  ): Blocked | null {
    const { host, options } = this.#context;
    const framing = this.#framing;
    const size = {
      kind,
      bytes: bytes + framing,
      compressed: compressed + framing,
      items,
      parts,
      background,
      smallWrites,
    };
    const write = new PacketWrite(to, packet, size);
    if (this.#writers < options.maxConcurrentWrites) {
      this.#writers++;
      this.#start(write, this.#takeNext);
      return null;
    }
    if (options.maxConcurrentWrites === 0) {
      this.#senders++;
      this.#start(write, this.#resumeSender);
    } else this.#waiting.push({ write, timer: host.after(options.acquireWriterTimeout, this.#dropOldest) });
    return write;
  }

  /** Calls back once no packet is waiting for its connection. */
  whenFlushed(done: () => void): void {
    this.#onFlushed = done;
    this.#checkFlushed();
  }

  #checkFlushed(): void {
    if (this.#onFlushed === null || this.#writers + this.#senders > 0) return;
    this.#context.host.after(0, this.#onFlushed);
    this.#onFlushed = null;
  }

  readonly #resumeSender = (write: Blocked): void => {
    this.#senders--;
    write.resume?.();
    this.#checkFlushed();
  };

  #start(write: PacketWrite, done: (write: Blocked) => void): void {
    const { host, peers } = this.#context;
    if (!this.#deadline?.isFor(host.now())) this.#deadline = new DialDeadline(this.#context);
    write.start(peers, this.#deadline, done);
  }

  readonly #takeNext = (): void => {
    const next = this.#waiting.shift();
    if (next === undefined) {
      this.#writers--;
      this.#checkFlushed();
      return;
    }
    next.timer.cancel();
    this.#start(next.write, this.#takeNext);
    next.write.resume?.();
  };

  /** All wait equally long, so it is the oldest whose time is up. */
  readonly #dropOldest = (): void => {
    this.#context.count("droppedPackets");
    this.#waiting.shift()?.write.resume?.();
  };
}

/** One timer for the dials that begin at the same moment, as those of a gossip round do. */
class DialDeadline {
  readonly #since: Time;
  readonly #timer: Cancellable;
  /** Null once none is dialling, so that it keeps no connection from the garbage collector. */
  #writes: PacketWrite[] | null = [];
  #dialling = 0;

  constructor({ host, options }: MemberContext) {
    this.#since = host.now();
    this.#timer = host.after(options.packetDialTimeout, () => {
      const writes = this.#writes ?? [];
      this.#writes = null;
      for (const write of writes) write.closed();
    });
  }

  isFor(now: Time): boolean {
    return this.#writes !== null && now === this.#since;
  }

  add(write: PacketWrite): void {
    this.#writes?.push(write);
    this.#dialling++;
  }

  dialEnded(): void {
    if (--this.#dialling > 0) return;
    this.#timer.cancel();
    this.#writes = null;
  }
}

/** Dials, writes one packet, and closes. */
class PacketWrite implements Blocked, StreamListener<MemberlistMessage> {
  resume: (() => void) | null = null;
  readonly #to: number;
  readonly #packet: MemberlistPacket;
  readonly #size: Size;
  // Null until it starts:
  #stream: Stream<MemberlistMessage> | null = null;
  #deadline: DialDeadline | null = null;
  #done: ((write: Blocked) => void) | null = null;

  constructor(to: number, packet: MemberlistPacket, size: Size) {
    this.#to = to;
    this.#packet = packet;
    this.#size = size;
  }

  start(peers: MemberContext["peers"], deadline: DialDeadline, done: (write: Blocked) => void): void {
    this.#done = done;
    this.#deadline = deadline;
    deadline.add(this);
    this.#stream = peers.connect(this.#to, this);
  }

  opened(): void {
    this.#stream?.send(this.#packet, this.#size);
    this.#stream?.close();
    this.closed();
  }

  receive(): void {}

  closed(): void {
    if (this.#deadline === null) return;
    this.#deadline.dialEnded();
    this.#deadline = null;
    this.#stream?.abort();
    this.#done?.(this);
  }
}
