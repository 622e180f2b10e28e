// biome-ignore-all lint/style/noNonNullAssertion: indices are in range by construction, and this code runs for every event or message.
import type { Event } from "./event.ts";

/**
 * How many sequence numbers each node has in a key: more than one moment can use, and few enough that keys are exact
 * for 2^21 nodes.
 */
const numbers = 0x1_0000_0000;

/** Any number of events with the same time: a binary heap by node, then by order of pushing. */
export class SimultaneousEvents {
  readonly #keys: number[] = [];
  readonly #events: Event[] = [];
  #pushed = 0;

  get isEmpty(): boolean {
    return this.#events.length === 0;
  }

  push(event: Event): void {
    if (this.isEmpty) this.#pushed = 0;
    this.#raise(this.#events.length, event.nodeId * numbers + this.#pushed++, event);
  }

  /** The heap must not be empty. */
  pop(): Event {
    const keys = this.#keys;
    const events = this.#events;
    const first = events[0]!;
    const key = keys.pop()!;
    const last = events.pop()!;
    if (this.isEmpty) return first;
    // Sifting down to a leaf and then up saves comparisons, since the last event usually belongs near the bottom.
    let gap = 0;
    for (let child = 1; child < keys.length; child = 2 * gap + 1) {
      if (child + 1 < keys.length && keys[child + 1]! < keys[child]!) child++;
      keys[gap] = keys[child]!;
      events[gap] = events[child]!;
      gap = child;
    }
    this.#raise(gap, key, last);
    return first;
  }

  /** Puts an event into the gap, or as far above it as its key demands. */
  #raise(gap: number, key: number, event: Event): void {
    const keys = this.#keys;
    const events = this.#events;
    let at = gap;
    while (at > 0) {
      const parent = (at - 1) >> 1;
      if (keys[parent]! < key) break;
      keys[at] = keys[parent]!;
      events[at] = events[parent]!;
      at = parent;
    }
    keys[at] = key;
    events[at] = event;
  }
}
