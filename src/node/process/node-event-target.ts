import { getEventListeners } from "node:events";
import type { Cancel, GossipNode, NodeEvents } from "../app/interface.ts";

const events: readonly (keyof NodeEvents)[] = ["join", "leave", "error"];

/** A node's events as `CustomEvent`s, whose `detail` is the list of arguments that `on` passes. */
export class NodeEventTarget extends EventTarget {
  readonly #node: Pick<GossipNode, "on">;
  readonly #relays = new Map<string, Cancel>();

  constructor(node: Pick<GossipNode, "on">) {
    super();
    this.#node = node;
  }

  override addEventListener(...given: Parameters<EventTarget["addEventListener"]>): void {
    super.addEventListener(...given);
    this.#updateRelays();
  }

  override removeEventListener(...given: Parameters<EventTarget["removeEventListener"]>): void {
    super.removeEventListener(...given);
    this.#updateRelays();
  }

  override dispatchEvent(event: Event): boolean {
    const result = super.dispatchEvent(event);
    this.#updateRelays();
    return result;
  }

  /** A relay without listeners would keep errors from becoming process warnings. */
  #updateRelays(): void {
    for (const type of events) {
      if (getEventListeners(this, type).length === 0) {
        this.#relays.get(type)?.();
        this.#relays.delete(type);
      } else if (!this.#relays.has(type)) {
        const relay = (...detail: unknown[]) => this.dispatchEvent(new CustomEvent(type, { detail }));
        this.#relays.set(type, this.#node.on(type, relay));
      }
    }
  }
}
