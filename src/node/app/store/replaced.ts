import type { Info } from "../../../gossip/info.ts";
import type { Stamp } from "../../../gossip/stamp.ts";

export type Write = Pick<Info, "key" | "nodeId" | "originStamp">;

/**
 * The values that another origin's write has replaced at this node. It may not have passed them on by then, so a
 * checkpoint can cover a key's tombstone but not an earlier value, which would return from behind a partition.
 */
export class ReplacedValues {
  /** By key: the current value, unless it is a tombstone. */
  readonly #current = new Map<string, Omit<Write, "key">>();
  /** By key and origin: the last stamp. */
  readonly #replaced = new Map<string, Map<number, Stamp>>();

  arrived({ key, nodeId, originStamp, isEmpty }: Info): void {
    const old = this.#current.get(key);
    if (old !== undefined && old.nodeId !== nodeId)
      this.#replaced.set(key, (this.#replaced.get(key) ?? new Map()).set(old.nodeId, old.originStamp));
    if (isEmpty) this.#current.delete(key);
    else this.#current.set(key, { nodeId, originStamp });
  }

  has(key: string): boolean {
    return this.#replaced.has(key);
  }

  prune(isSafe: (replaced: Write) => boolean): void {
    for (const [key, stamps] of this.#replaced) {
      for (const [nodeId, originStamp] of stamps) if (isSafe({ key, nodeId, originStamp })) stamps.delete(nodeId);
      if (stamps.size === 0) this.#replaced.delete(key);
    }
  }

  forget(key: string): void {
    this.#current.delete(key);
    this.#replaced.delete(key);
  }
}
