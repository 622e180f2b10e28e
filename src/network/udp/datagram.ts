import { Event } from "../../kernel/event.ts";
import type { Path } from "../fabric/path.ts";
import type { Payer } from "../observer.ts";

export interface DatagramCarrier {
  /** A datagram has come to the next queue on its way, to the receiver's host, or through the queue there. */
  arrived(datagram: Datagram): void;
  prefetch(datagram: Datagram): boolean;
}

/** A message under way over UDP. It is the event of its own arrival, and is used again once it has arrived. */
export class Datagram extends Event {
  readonly #carrier: DatagramCarrier;
  /** The ids of hosts: in a large cluster, each touch of a host's object is a cache miss. */
  from = 0;
  to = 0;
  message: unknown = null;
  payer: Payer | null = null;
  /** The size on the wire, including headers. */
  bytes = 0;
  fragments = 1;
  /** Null where there is nothing but a latency. */
  path: Path | null = null;
  /** How many queues on its path it has passed. */
  hop = 0;
  sentAt = 0;
  /** The queue of the receiver's host is taking it in. */
  isWaiting = false;

  constructor(carrier: DatagramCarrier) {
    super();
    this.#carrier = carrier;
  }

  override fire(): void {
    this.#carrier.arrived(this);
  }

  override prefetch(): boolean {
    return this.#carrier.prefetch(this);
  }
}
