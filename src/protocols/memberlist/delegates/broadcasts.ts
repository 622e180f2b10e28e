import type { Item } from "../../protocol.ts";
import { typeByte } from "../wire/codec.ts";
import { fitsCompound } from "../wire/envelopes.ts";
import { fillerBytes } from "../wire/filler.ts";
import type { UserMessage } from "../wire/messages.ts";
import { Delegate } from "./delegate.ts";

/**
 * Each item is one broadcast, which a node queues when it first receives it, in place of an older version of its key.
 * Nothing repairs a miss.
 */
export class BroadcastDelegate extends Delegate {
  readonly #held = new Map<string, { readonly slot: number; readonly version: number }>();

  publish(item: Item): void {
    const bytes = fillerBytes(`value ${item.version}`, 1 + item.bytes);
    bytes[0] = typeByte.user;
    const message = { type: "user", item, origin: item.origin, clock: 0, bytes } as const;
    if (this.#fits(message)) this.offer(message);
    else this.context.count("oversized");
    this.#keep(item, message);
  }

  receive(message: UserMessage, from: number): void {
    const { item } = message;
    if (item === null || item.version <= (this.#held.get(item.key)?.version ?? 0)) return;
    this.context.host.deliver(item, from);
    this.#keep(item, message);
  }

  localState(): null {
    return null;
  }

  merge(): void {}

  #keep({ key, version }: Item, message: UserMessage): void {
    const slot = this.#held.get(key)?.slot ?? this.#held.size;
    this.#held.set(key, { slot, version });
    if (this.#fits(message)) this.put("first", slot, message);
  }

  #fits(message: UserMessage): boolean {
    return this.context.envelopes.hasRoomFor(message) && fitsCompound(message);
  }
}
