import type { Neighbour, Pacing } from "../../../gossip/extension/extension.ts";
import type { Info, InfoRecord } from "../../../gossip/info.ts";
import { sentinelKey } from "../../../gossip/keys.ts";
import { type Duration, millisecond, minute } from "../../../kernel/time.ts";
import { memberPrefix, rollCallKey, suspectPrefix } from "../keys.ts";
import type { NodeParts } from "../parts.ts";
import { latest } from "../time.ts";

/** A shorter target would mistake a busy event loop for a full link. */
const leastTargetDelay: Duration = 100 * millisecond;
const longestUrgentInfo = 1024;
/** A record, a suspicion and a descriptor for each id that a node admits. */
const maxCopies = 30_000;

/**
 * Lets membership overtake a large transfer. A stamp covers everything older from its origin, so a refutation cannot
 * enter a store before the megabytes that its node wrote earlier. A copy is therefore flooded ahead, and kept beside
 * the store until the info itself arrives.
 */
export class AdvanceCopies implements Pacing {
  readonly targetDelay: Duration;
  readonly #parts: NodeParts;
  readonly #arrived: (copy: Info) => void;

  constructor(parts: NodeParts, arrived: (copy: Info) => void) {
    const { platform, replica, roster, timers } = parts;
    this.#parts = parts;
    this.#arrived = arrived;
    this.targetDelay = Math.max(leastTargetDelay, platform.timing.tick / 4);
    // The infos of a node that died in the middle of a transfer never arrive.
    timers.every(10 * minute, () => {
      for (const { key, nodeId } of this.advanceCopies()) if (!roster.has(nodeId)) replica.ahead.delete(key);
    });
  }

  isUrgent({ key: { text, nodeId }, length }: InfoRecord): boolean {
    if (length > longestUrgentInfo) return false;
    const isOfMember = nodeId !== null || text.startsWith(memberPrefix) || text.startsWith(suspectPrefix);
    return isOfMember || text === sentinelKey || text === rollCallKey;
  }

  advanceCopies(): Iterable<Info> {
    return this.#parts.replica.ahead.values();
  }

  received(copy: Info, from: Neighbour): void {
    const { extension, replica, timers } = this.#parts;
    const timeNow = () => latest(replica.known(copy.key)?.value.time);
    if (copy.value.time <= timeNow() || replica.ahead.size >= maxCopies) return;
    replica.ahead.set(copy.key, copy);
    for (const link of extension.links) if (link !== from) link.sendInAdvance(copy);
    timers.after(0, () => copy.value.time === timeNow() && this.#arrived(copy));
  }

  /** An info has entered the store. Returns how it compares with the copy that came ahead, if one did. */
  settle({ key, value }: Info): "new" | "announced" | "outdated" {
    const { ahead } = this.#parts.replica;
    const time = latest(ahead.get(key)?.value.time);
    if (value.time < time) return "outdated";
    ahead.delete(key);
    return value.time === time ? "announced" : "new";
  }
}
