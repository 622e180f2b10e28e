import { notNull } from "../../../kernel/assert.ts";
import { maxDatagramBytes } from "../../../network/udp/headers.ts";
import { type Life, perLife, refuseUse } from "../life.ts";
import { BaseHandle, reusesAddress, type SocketName } from "../node-internals.ts";
import { errno, fillName, type IpAndPort, PortTable, routeTo, sourceFor } from "./ports.ts";

export interface ProgramDatagram {
  readonly from: IpAndPort;
  readonly to: IpAndPort;
  readonly data: Buffer;
}

export const udpPortsOf = perLife((life) => new PortTable<UdpHandle>(life));

const groupAddress = /^(?:22[4-9]\.|23\d\.|ff..:)|\.255$/i;

/** The handle under a `dgram.Socket`. Its methods have libuv's names, and return its error numbers. */
export class UdpHandle extends BaseHandle {
  onmessage: ((length: number, handle: this, data: Buffer, sender: SocketName) => void) | undefined;
  readonly #life: Life;
  #local: IpAndPort | null = null;
  #remote: IpAndPort | null = null;

  constructor(life: Life) {
    super();
    this.#life = life;
  }

  bind(address: string, port: number | string, flags: number): number {
    const bound = udpPortsOf(this.#life).bind(this, { address, port: Number(port) || 0 }, reusesAddress(flags));
    if (typeof bound === "number") return bound;
    this.#local = bound;
    return 0;
  }

  connect(address: string, port: number): number {
    if (routeTo(this.#life, address) === undefined) return errno.ENETUNREACH;
    this.#remote = { address, port };
    return 0;
  }

  disconnect(): void {
    this.#remote = null;
  }

  /** Returns the length plus 1 when it has been sent. A connected socket passes no port and address. */
  send(_request: unknown, parts: readonly Buffer[], _count: number, port: number, address: string): number {
    const life = this.#life;
    const [to, data] = [this.#remote ?? { address, port }, Buffer.concat(parts)];
    const node = routeTo(life, to.address);
    if (node === undefined && groupAddress.test(to.address))
      refuseUse(`multicast or broadcast (to ${to.address})`, "use host.seeds");
    if (node === undefined) return errno.ENETUNREACH;
    if (data.length > maxDatagramBytes) return errno.EMSGSIZE;
    const from = { address: sourceFor(life, to.address), port: notNull(this.#local).port };
    life.sending(node, data);
    life.afterTurn(() => life.host.send(node, { from, to, data }, { kind: "udp", bytes: data.length }));
    return data.length + 1;
  }

  receive({ from, data }: ProgramDatagram): void {
    const remote = this.#remote ?? from;
    if (remote.port !== from.port || remote.address !== from.address) return;
    const sender = {};
    fillName(sender, from);
    const copy = Buffer.from(new Uint8Array(data).buffer);
    this.context.runInAsyncScope(() => this.onmessage?.(data.length, this, copy, sender));
  }

  getsockname(name: SocketName): number {
    return fillName(name, this.#local);
  }

  getpeername(name: SocketName): number {
    return fillName(name, this.#remote);
  }

  close(): void {
    if (this.#local !== null) udpPortsOf(this.#life).unbind(this, this.#local);
  }

  /** Linux's default. */
  bufferSize(): number {
    return 212_992;
  }
}

// Options without an effect on the model, and queues that are always empty.
for (const name of [
  "recvStart",
  "recvStop",
  "setTTL",
  "setBroadcast",
  "setMulticastTTL",
  "setMulticastLoopback",
  "setMulticastInterface",
  "getSendQueueSize",
  "getSendQueueCount",
])
  Reflect.set(UdpHandle.prototype, name, () => 0);
