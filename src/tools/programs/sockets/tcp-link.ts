import { assertDefined } from "../../../kernel/assert.ts";
import { type Duration, second, type Time } from "../../../kernel/time.ts";
import { posixErrorOf } from "../../../network/tcp/failure.ts";
import type { MessagePacket } from "../../../network/tcp/packet.ts";
import type { StreamEnd, StreamHandler } from "../../../network/tcp/stream.ts";
import type { Cancellable } from "../../../protocols/protocol.ts";
import { type Channel, TransferJob } from "../../../simulation/hosted/jobs.ts";
import type { HostedMessage } from "../../../simulation/hosted/message.ts";
import type { HostedProcess } from "../../../simulation/hosted/process.ts";
import { CallbackJob } from "../../../simulation/job.ts";
import type { Life } from "../life.ts";
import { errno } from "./ports.ts";
import { segmentSize } from "./read-buffer.ts";
import type { Segments, SocketBuffer } from "./socket-buffer.ts";
import { SocketConnection } from "./socket-connection.ts";

/** What a socket hears from the network, each in a turn of its own. */
export interface LinkEvents {
  onOpen(): void;
  /** `hasMore`: the next bytes are right behind these. `hasPiledUp`: these have waited in the kernel with others. */
  onData(data: Uint8Array, hasMore: boolean, hasPiledUp: boolean): void;
  /** The peer's program has read this many more bytes. */
  onWindow(bytes: number): void;
  /** `EOF` or another error number. */
  onEnd(status: number): void;
}

interface Chunk {
  readonly data: Uint8Array;
  readonly turn: number;
  hasMore: boolean;
}

/** libuv sends ten probes, a second apart. */
const probeTimeout: Duration = 10 * second;

/** One end of a TCP connection, between a program's socket and the network model. */
export class TcpLink implements Channel, StreamHandler {
  readonly host: HostedProcess;
  readonly #life: Life;
  readonly #events: LinkEvents;
  #connection!: SocketConnection;
  #end!: StreamEnd;
  #buffer: SocketBuffer | undefined;
  #noDelay = false;
  /** How many of the peer's writes the socket has been given, and how many it will have with its next read. */
  #dispatched = 0;
  #readEnd = 0;
  #peer: TcpLink | undefined;
  #accept: (() => TcpLink) | undefined;
  #lastChunk: Chunk | undefined;
  #heardAt: Time = 0;
  #keepAlive: Cancellable | undefined;

  constructor(life: Life, events: LinkEvents) {
    this.host = life.host;
    this.#life = life;
    this.#events = events;
  }

  /** `accept` makes the other end, when the handshake is over there. */
  dial(node: number, isPortOpen: () => boolean, accept: () => TcpLink): void {
    const { run } = this.#life.cluster;
    this.#accept = accept;
    this.#inOrder(() => {
      this.#connection = new SocketConnection(run.network, this.host.endpoint, run.machine(node).endpoint, isPortOpen);
      this.#end = this.#connection.open(this);
    });
  }

  /** Small writes of one turn are read as one, if they leave back to back. */
  send(data: Uint8Array, isEncrypted: boolean): void {
    const [last, chunk] = [this.#lastChunk, { data, turn: this.#life.turns, hasMore: false }];
    if (last?.turn === chunk.turn && last.data.length < segmentSize) last.hasMore = true;
    this.#lastChunk = chunk;
    this.#life.sending(this.#end.peerHost, isEncrypted ? Buffer.from(String(data.length)) : data);
    this.#life.afterTurn(() =>
      this.host.sendOver(this, this.#end.peerHost, chunk, { kind: "tcp", bytes: data.length }),
    );
  }

  setNoDelay(isOn: boolean): void {
    this.#inOrder(() => {
      this.#noDelay = isOn;
      this.#buffer?.setNoDelay(isOn);
    });
  }

  openWindow(bytes: number): void {
    this.#inOrder(() => this.#connection.notify(this.#end.side, () => this.#tellPeer((peer) => peer.onWindow(bytes))));
  }

  shutDown(): void {
    const sendFin = () =>
      this.#connection.shutDown(this.#end.side, () => this.#tellPeer((peer) => peer.onEnd(errno.EOF)));
    this.#inOrder(() => assertDefined(this.#buffer).close(sendFin));
  }

  abort(): void {
    this.#inOrder(() => this.#connection.abort(this.#end.side));
  }

  /** Probes the peer after it has been silent for `idle`; 0 for never. */
  keepAlive(idle: Duration): void {
    this.#keepAlive?.cancel();
    this.#keepAlive = undefined;
    if (idle === 0) return;
    const wait = Math.max(0, this.#heardAt + idle - this.host.now());
    this.#keepAlive = this.host.after(wait, () => (wait > 0 ? this.keepAlive(idle) : this.#probe(idle)));
  }

  #probe(idle: Duration): void {
    const [connection, { side, peer }] = [this.#connection, this.#end];
    const timeout = this.host.after(probeTimeout, () => {
      // The kernel of a paused process would have answered.
      if (this.#end.carrier.to.isPaused) this.#probe(idle);
      else connection.fail(side, "keepalive timed out");
    });
    this.#keepAlive = timeout;
    const answered = () => {
      this.#heardAt = this.host.now();
      if (this.#keepAlive === timeout) this.keepAlive(idle);
    };
    connection.probe(side, () => connection.probe(peer.side, answered));
  }

  /** After the bytes that were written before, which wait for the processor. */
  #inOrder(action: () => void): void {
    this.#life.afterTurn(() => this.host.processor.submitNext(new CallbackJob(this.host, 0, action, this)));
  }

  #tellPeer(event: (events: LinkEvents) => void): void {
    assertDefined(this.#peer).#tell(event);
  }

  #tell(event: (events: LinkEvents) => void): void {
    this.host.processor.submitMessage(new CallbackJob(this.host, 0, () => this.#turn(event), this), this);
  }

  #turn(event: (events: LinkEvents) => void): void {
    this.#heardAt = this.host.now();
    this.host.call(() => this.#life.turn(() => event(this.#events)));
  }

  // For the processor and the network

  transmit(message: HostedMessage): void {
    assertDefined(this.#buffer).write(message, message.length);
  }

  dispatch({ nodeId, payload }: HostedMessage): void {
    const { data, hasMore } = payload as Chunk;
    this.#life.lastSender = nodeId;
    const { sentWrites, readableWrites } = assertDefined(assertDefined(this.#peer).#buffer);
    const number = ++this.#dispatched;
    const isFirst = number > this.#readEnd;
    if (isFirst) this.#readEnd = readableWrites;
    const isLast = number === this.#readEnd;
    this.#turn((events) => events.onData(data, !isLast || (hasMore && number < sentWrites), !(isFirst && isLast)));
  }

  opened(): void {
    this.#end.isOpening = false;
    this.#connection.notify(0, () => {
      const peer = assertDefined(this.#accept)();
      [this.#peer, peer.#peer, peer.#connection, peer.#end] = [peer, this, this.#connection, this.#end.peer];
      peer.#end.handler = peer;
      peer.#open();
    });
    this.#open();
  }

  #open(): void {
    this.#buffer = this.#connection.openBuffer(this.#end);
    this.#buffer.setNoDelay(this.#noDelay);
    this.#tell((events) => events.onOpen());
  }

  received(_: unknown, packet: MessagePacket): void {
    for (const message of (packet as Segments).writes) TransferJob.receive(this, message as HostedMessage);
  }

  closed(reason: string | null): void {
    this.keepAlive(0);
    if (reason === "closed") return;
    if (reason === null) this.#tell((events) => events.onEnd(errno.EOF));
    this.#tell((events) => events.onEnd(errno[posixErrorOf(reason)]));
  }
}
