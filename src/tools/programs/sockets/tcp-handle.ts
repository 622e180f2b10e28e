import { assertDefined, notNull } from "../../../kernel/assert.ts";
import { second } from "../../../kernel/time.ts";
import { currentContext } from "../async-context.ts";
import { type Life, perLife } from "../life.ts";
import { BaseHandle, type HandleRequest, type SocketName, StreamHandle } from "../node-internals.ts";
import { errno, fillName, type IpAndPort, PortTable, routeTo, sourceFor } from "./ports.ts";
import { ReadBuffer, segmentSize } from "./read-buffer.ts";
import { type LinkEvents, TcpLink } from "./tcp-link.ts";

/** Bytes that may be written and not yet read by the peer's program: the buffers of both kernels. */
const windowSize = 512 * segmentSize;
const maxChunk = 45 * segmentSize;

const readRandomOf = perLife(({ host }) => host.randomStream.fork("reads"));

/** Completes a request in the `AsyncLocalStorage` context in which it was made, with `more` after its status. */
function inContext(request: HandleRequest, ...more: unknown[]): HandleRequest {
  const context = currentContext();
  return { oncomplete: (status) => context.runInAsyncScope(request.oncomplete, request, status, ...more) };
}

const tcpPortsOf = perLife((life) => new PortTable<ListenerHandle>(life));

/** The handle under a `net.Server`. */
export class ListenerHandle extends BaseHandle {
  onconnection: ((status: number, client: StreamHandle) => void) | undefined;
  readonly #ports: PortTable<ListenerHandle>;
  #local: IpAndPort;

  constructor(life: Life, local: IpAndPort) {
    super();
    this.#ports = tcpPortsOf(life);
    this.#local = local;
  }

  listen(): number {
    const bound = this.#ports.bind(this, this.#local);
    if (typeof bound === "number") return bound;
    this.#local = bound;
    return 0;
  }

  getsockname(name: SocketName): number {
    return fillName(name, this.#local);
  }

  close(): void {
    this.#ports.unbind(this, this.#local);
  }
}

/** The handle under a `net.Socket`. Its public methods have libuv's names, and return its error numbers. */
export class TcpHandle extends StreamHandle implements LinkEvents {
  readonly #life: Life;
  readonly #link: TcpLink;
  readonly #unread = new ReadBuffer();
  #state: "new" | "connecting" | "open" | "closed" = "new";
  #local: IpAndPort | null = null;
  #remote: IpAndPort | null = null;
  #connecting: HandleRequest | null = null;
  #writing: { readonly request: HandleRequest; readonly rest: Buffer } | null = null;
  #window = windowSize;
  /** How much of what was read the peer has been told of. */
  #acknowledged = 0;
  #isReading = false;
  /** What a read returns after the last byte; 0 once it has been returned. */
  #ending: number | null = null;
  #canWrite = true;

  constructor(life: Life) {
    super();
    this.#life = life;
    this.#link = new TcpLink(life, this);
  }

  bind(address: string, port = 0): number {
    this.#local = { address, port };
    return routeTo(this.#life, address) === this.#life.host.id ? 0 : errno.EADDRNOTAVAIL;
  }

  connect(request: HandleRequest, address: string, port: number): number {
    if (this.#state !== "new") return this.#state === "open" ? errno.EISCONN : errno.EALREADY;
    const life = this.#life;
    const node = routeTo(life, address);
    if (node === undefined) return errno.ENETUNREACH;
    this.#local = { address: sourceFor(life, address), port: this.#local?.port || tcpPortsOf(life).freePort() };
    this.#state = "connecting";
    this.#remote = { address, port };
    this.#connecting = inContext(request, this, request, true, true);
    let peer: Life | undefined;
    const isPortOpen = () => {
      peer = life.cluster.lives.get(node);
      return peer !== undefined && tcpPortsOf(peer).find({ address, port }) !== undefined;
    };
    this.#link.dial(node, isPortOpen, () => {
      const accepted = new TcpHandle(assertDefined(peer));
      [accepted.#local, accepted.#remote] = [this.#remote, this.#local];
      return accepted.#link;
    });
    return 0;
  }

  readonly bind6 = this.bind;
  readonly connect6 = this.connect;

  getsockname(name: SocketName): number {
    return fillName(name, this.#local);
  }

  getpeername(name: SocketName): number {
    return fillName(name, this.#remote);
  }

  setNoDelay(isOn: boolean): number {
    this.#link.setNoDelay(isOn);
    return 0;
  }

  /** Without a delay, Linux waits two hours. */
  setKeepAlive(isOn: boolean, seconds: number): void {
    const idle = isOn ? (seconds || 7200) * second : 0;
    if (this.#state === "open") this.#link.keepAlive(idle);
  }

  readStart(): void {
    this.#isReading = true;
    this.#readSoon();
  }

  readStop(): void {
    this.#isReading = false;
  }

  shutdown(request: HandleRequest): number {
    if (this.#state !== "open" || !this.#canWrite) return errno.ENOTCONN;
    this.#canWrite = false;
    this.#link.shutDown();
    const pending = inContext(request);
    this.#life.soon(() => pending.oncomplete(0));
    return 0;
  }

  /** As on Linux, closing with unread data resets the connection. */
  close(done?: () => void, resets = this.#unread.length > 0): void {
    if (this.#state === "connecting" || (this.#state === "open" && resets)) this.#link.abort();
    else if (this.#state === "open" && this.#canWrite) this.#link.shutDown();
    [this.#state, this.#isReading] = ["closed", false];
    this.#link.keepAlive(0);
    this.#life.soon(() => {
      this.#finishWrite(errno.ECANCELED);
      if (done) this.context.runInAsyncScope(done);
    });
  }

  reset(done?: () => void): void {
    this.close(done, true);
  }

  write(request: HandleRequest, data: Buffer): number | "pending" {
    if (this.#state !== "open" || !this.#canWrite) return errno.EPIPE;
    let rest = data;
    while (rest.length > 0 && this.#window > 0) {
      const length = Math.min(rest.length, this.#window, maxChunk);
      this.#link.send(rest.subarray(0, length), this.isEncrypted);
      this.#window -= length;
      rest = rest.subarray(length);
    }
    if (rest.length === 0) return 0;
    this.#writing = { request: this.#writing?.request ?? inContext(request), rest };
    return "pending";
  }

  #finishWrite(status: number): void {
    const writing = this.#writing;
    this.#writing = null;
    writing?.request.oncomplete(status);
  }

  #readSoon(): void {
    if (this.#isReading && (this.#unread.length > 0 || this.#ending)) this.#life.soon(() => this.#read());
  }

  #read(): void {
    const ending = this.#ending;
    if (!this.#isReading) return;
    if (this.#unread.length > 0) {
      this.#life.guard(() => this.emitRead(this.#unread.take(this.maxRead, readRandomOf(this.#life))));
      this.#readSoon();
    } else if (ending) {
      this.#ending = 0;
      this.emitRead(ending);
    }
    if (this.bytesRead - this.#acknowledged < maxChunk) return;
    this.#link.openWindow(this.bytesRead - this.#acknowledged);
    this.#acknowledged = this.bytesRead;
  }

  // For the link

  onOpen(): void {
    if (this.#state === "closed") return;
    this.#state = "open";
    const listener = tcpPortsOf(this.#life).find(notNull(this.#local));
    if (this.#connecting !== null) this.#connecting.oncomplete(0);
    else if (listener === undefined) this.reset();
    else listener.context.runInAsyncScope(() => listener.onconnection?.(0, this));
  }

  onData(data: Uint8Array, hasMore: boolean, hasPiledUp: boolean): void {
    if (this.#state === "closed") this.#link.abort();
    else this.#unread.push(data, hasPiledUp || !this.#isReading);
    if (!hasMore || this.#unread.length > (hasPiledUp ? this.maxRead : segmentSize)) this.#read();
  }

  onWindow(bytes: number): void {
    this.#window += bytes;
    const result = this.#writing && this.write(this.#writing.request, this.#writing.rest);
    if (typeof result === "number") this.#finishWrite(result);
  }

  onEnd(status: number): void {
    if (this.#state === "connecting") this.#connecting?.oncomplete(status);
    if (this.#state !== "open") return;
    this.#ending ??= status;
    this.#canWrite &&= status === errno.EOF;
    this.#read();
    if (status !== errno.EOF) this.#finishWrite(status);
  }
}
