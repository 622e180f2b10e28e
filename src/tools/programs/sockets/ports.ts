import { getSystemErrorMap } from "node:util";
import { isLocalIp, isWildcardIp, nodeInText } from "../addresses.ts";
import type { Life } from "../life.ts";
import type { SocketName } from "../node-internals.ts";

type ErrorCode =
  | "EOF"
  | "EADDRINUSE"
  | "EADDRNOTAVAIL"
  | "EAI_NONAME"
  | "EALREADY"
  | "ECANCELED"
  | "ECONNREFUSED"
  | "ECONNRESET"
  | "EISCONN"
  | "EMSGSIZE"
  | "ENETUNREACH"
  | "ENOTCONN"
  | "EPIPE"
  | "ETIMEDOUT";

/** libuv's error numbers, from which Node.js makes its errors. */
export const errno = Object.fromEntries([...getSystemErrorMap()].map(([number, [code]]) => [code, number])) as Record<
  ErrorCode,
  number
>;

export interface IpAndPort {
  readonly address: string;
  readonly port: number;
}

export function fillName(name: SocketName, from: IpAndPort | null): number {
  if (from === null) return errno.ENOTCONN;
  Object.assign(name, { address: from.address, family: from.address.includes(":") ? "IPv6" : "IPv4", port: from.port });
  return 0;
}

/** The node that an address leads to from this life; undefined outside the cluster. */
export function routeTo({ host }: Life, ip: string): number | undefined {
  return isLocalIp(ip) || isWildcardIp(ip) ? host.id : nodeInText(ip, host.nodes);
}

/** The address that a receiver at `ip` sees. */
export function sourceFor(life: Life, ip: string): string {
  return isLocalIp(ip) ? ip : life.address;
}

/** Linux's range. */
const ephemeral = { first: 32768, count: 28232 };

/** The bound ports of one process, for TCP or for UDP. */
export class PortTable<Socket> {
  readonly #life: Life;
  readonly #bound = new Map<number, Map<string, Socket>>();
  #assigned = 0;

  constructor(life: Life) {
    this.#life = life;
  }

  /** 0 if there is none. */
  freePort(): number {
    for (let tries = 0; tries < ephemeral.count; tries++) {
      const port = ephemeral.first + (this.#assigned++ % ephemeral.count);
      if (!this.#bound.has(port)) return port;
    }
    return 0;
  }

  /** Returns what was bound, or an error number. With `isReusable` it takes the port over. */
  bind(socket: Socket, { address, port: wanted }: IpAndPort, isReusable = false): IpAndPort | number {
    if (routeTo(this.#life, address) !== this.#life.host.id) return errno.EADDRNOTAVAIL;
    const port = wanted || this.freePort();
    const sockets = this.#bound.get(port) ?? new Map<string, Socket>();
    const overlaps = (other: string) =>
      other.includes(":") === address.includes(":") && (other === address || [other, address].some(isWildcardIp));
    if (port === 0 || (!isReusable && sockets.keys().some(overlaps))) return errno.EADDRINUSE;
    this.#bound.set(port, sockets.set(address, socket));
    return { address, port };
  }

  unbind(socket: Socket, { address, port }: IpAndPort): void {
    const sockets = this.#bound.get(port);
    if (sockets?.get(address) === socket) sockets?.delete(address);
    if (sockets?.size === 0) this.#bound.delete(port);
  }

  find({ address, port }: IpAndPort): Socket | undefined {
    const sockets = this.#bound.get(port);
    return sockets?.get(address) ?? sockets?.get("0.0.0.0") ?? sockets?.get("::");
  }
}
