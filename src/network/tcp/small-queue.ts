import type { Time } from "../../kernel/time.ts";
import type { HostQueue } from "../fabric/host-queue.ts";
import { fullSegment } from "./overhead.ts";
import { TimedBytes } from "./timed-bytes.ts";

/**
 * TCP Small Queues: a connection keeps only two segments, or a millisecond of data, in its own host's queue
 * (tcp_small_queue_check). The rest waits in its socket, where it delays nobody else.
 */
export class SmallQueue {
  readonly #uplink: HostQueue;
  readonly #departures = new TimedBytes();
  #capacity: number;

  constructor(uplink: HostQueue) {
    this.#uplink = uplink;
    this.#capacity = Math.max(2 * fullSegment, Math.floor(uplink.bitsPerSecond / 8 / 1000));
  }

  get nextDeparture(): Time {
    return this.#departures.nextTime;
  }

  /** How many more bytes the connection may queue. */
  capacityAt(now: Time): number {
    while (this.#departures.nextTime <= now) this.#capacity += this.#departures.shift();
    return this.#capacity;
  }

  /** These bytes are about to enter the host's queue. */
  add(now: Time, bytes: number): void {
    this.#departures.push(this.#uplink.departureOf(now, bytes), bytes);
    this.#capacity -= bytes;
  }
}
