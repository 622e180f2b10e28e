import { Event } from "../../kernel/event.ts";
import type { Endpoint } from "../endpoint.ts";
import type { Path } from "../fabric/path.ts";

export interface DatagramCarrier {
  /** A datagram has come to the next queue on its way, to the receiver's host, or through the queue there. */
  arrived(datagram: Datagram): void;
}

/** A message under way over UDP. It is the event of its own arrival, and is used again once it has arrived. */
export class Datagram extends Event {
  readonly #carrier: DatagramCarrier;
  from: Endpoint;
  to: Endpoint;
  message: unknown = null;
  /** On the wire, headers included. */
  bytes = 0;
  fragments = 1;
  /** Null where there is nothing but a latency. */
  path: Path | null = null;
  /** How many queues on its path it has passed. */
  hop = 0;
  /** The queue of the receiver's host is taking it in. */
  isWaiting = false;

  constructor(carrier: DatagramCarrier, from: Endpoint, to: Endpoint) {
    super();
    this.#carrier = carrier;
    this.from = from;
    this.to = to;
  }

  override fire(): void {
    this.#carrier.arrived(this);
  }
}
