import type { Item } from "../../protocol.ts";
import { noise } from "../wire/filler.ts";
import type { RingEntry, UserMessage, UserState } from "../wire/messages.ts";
import { Delegate } from "./delegate.ts";

/** What an entry saves by sharing a message, such as the ring's key and the codec's name: 40 to 60 B as measured. */
const sharedBytes = 50;

/**
 * dskit's key-value store. An item is one instance's entry in a ring, and the key up to its first colon names the ring.
 * A node gossips its own updates before those that it forwards. Push/pull carries all entries, and whatever a merge
 * changes in one ring is forwarded as one message. In its queues, even slots hold single entries, and odd ones
 * batches.
 */
export class RingStore extends Delegate {
  /** By slot. */
  readonly #held: (RingEntry | null)[] = [];
  /** The slots that it holds, in the order of their arrival. */
  readonly #order: number[] = [];
  /** What the odd slots were last given. */
  readonly #batches: (readonly RingEntry[])[] = [];

  publish(item: Item): void {
    const { key, version, origin } = item;
    const slot = this.context.shared.slotOf(key);
    const [ring = ""] = key.split(":", 1);
    const entry = {
      type: "user",
      item,
      origin,
      clock: version,
      bytes: noise(version, 1 + item.bytes),
      slot,
      ring,
      seenBy: new Uint32Array(this.context.host.nodes + 1),
    } as const;
    this.#hold(entry);
    if (this.context.envelopes.hasRoomFor(entry)) {
      this.offer(entry);
      this.put("first", 2 * slot, entry);
    } else this.context.count("oversized");
  }

  receive(message: UserMessage, from: number): void {
    if (message.batch !== undefined) this.#mergeEntries(message.batch.entries, from);
    else if (this.#accept(message as RingEntry, from)) this.#forward(message as RingEntry);
  }

  localState(): UserState {
    const now = this.context.host.now();
    const messages = this.#order.map((slot) => this.#held[slot] as RingEntry).filter(({ item }) => item.expires > now);
    const { length, saved } = packed(messages);
    return { messages, clock: 0, bytes: noise(0, length), saved };
  }

  merge({ messages }: UserState, from: number): void {
    this.#mergeEntries(messages as readonly RingEntry[], from);
  }

  #mergeEntries(entries: readonly RingEntry[], from: number): void {
    const changed = entries.filter((entry) => this.#accept(entry, from));
    if (changed.length === 0) return;
    for (const name of new Set(changed.map(({ ring }) => ring)))
      this.#forwardTogether(changed.filter(({ ring }) => ring === name));
  }

  /** False unless the entry is news. */
  #accept(entry: RingEntry, from: number): boolean {
    const { host } = this.context;
    if (entry.seenBy[host.id] === host.life) return false;
    entry.seenBy[host.id] = host.life;
    const held = this.#held[entry.slot];
    if (held === entry || (held && held.clock > entry.clock)) return false;
    host.deliver(entry.item, from);
    this.#hold(entry);
    return true;
  }

  #hold(entry: RingEntry): void {
    while (this.#held.length <= entry.slot) this.#held.push(null);
    if (this.#held[entry.slot] === null) this.#order.push(entry.slot);
    this.#held[entry.slot] = entry;
  }

  #forward(entry: RingEntry): void {
    if (this.context.envelopes.hasRoomFor(entry)) this.put("second", 2 * entry.slot, entry);
  }

  #forwardTogether(entries: readonly RingEntry[]): void {
    const first = entries[0] as RingEntry;
    if (entries.length === 1) {
      this.#forward(first);
      return;
    }
    const { length, saved } = packed(entries);
    const bytes = noise(first.clock, 1 + length);
    const message = { type: "user", item: null, origin: 0, clock: 0, bytes, batch: { entries, saved } } as const;
    if (!this.context.envelopes.hasRoomFor(message)) return;
    this.#dropCovered(new Set(entries.map(({ slot }) => slot)));
    let free = 0;
    while (this.queues.second.has(2 * free + 1)) free++;
    this.#batches[free] = entries;
    this.put("second", 2 * free + 1, message);
  }

  /** A queued message is replaced only by one that covers all its instances. */
  #dropCovered(slots: ReadonlySet<number>): void {
    const queue = this.queues.second;
    for (const slot of slots) queue.delete(2 * slot);
    for (const [index, batch] of this.#batches.entries())
      if (batch.every(({ slot }) => slots.has(slot))) queue.delete(2 * index + 1);
  }
}

function packed(entries: readonly RingEntry[]): { length: number; saved: number } {
  const rings = new Set<string>();
  let [whole, saved] = [0, 0];
  for (const { item, ring } of entries) {
    whole += item.bytes;
    if (rings.has(ring)) saved += Math.min(sharedBytes, item.bytes >> 1);
    else rings.add(ring);
  }
  return { length: whole - saved, saved };
}
