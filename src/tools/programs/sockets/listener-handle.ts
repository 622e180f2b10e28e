import { type Life, perLife } from "../life.ts";
import { BaseHandle, type SocketName, type StreamHandle } from "../node-internals.ts";
import { fillName, type IpAndPort, PortTable } from "./ports.ts";

export const tcpPortsOf = perLife((life) => new PortTable<ListenerHandle>(life));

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
