import type { Info } from "../../gossip/info.ts";
import { hasData, valueData } from "../../gossip/wire/checksum.ts";
import { isProtocolKey } from "./keys.ts";
import type { Platform } from "./platform.ts";
import type { Replica } from "./replica.ts";
import type { Roster } from "./roster.ts";
import { unixTimeOf } from "./time.ts";
import type { NodeTimers } from "./timers.ts";
import { isOfApplication } from "./values.ts";

/**
 * Rescues the infos of a restarted node's earlier life. A stamp covers everything older from its origin, so once that
 * node has published again, nobody sends them to it, nor to those that join through it. Some other node therefore
 * publishes them under its own id: the first whose random wait ends.
 */
export class Orphans {
  readonly #platform: Platform;
  readonly #replica: Replica;
  readonly #roster: Roster;
  readonly #timers: NodeTimers;
  #isWaiting = false;

  constructor(platform: Platform, parts: { replica: Replica; roster: Roster; timers: NodeTimers }) {
    this.#platform = platform;
    this.#replica = parts.replica;
    this.#roster = parts.roster;
    this.#timers = parts.timers;
  }

  /** A member has joined, which may have had an earlier life. */
  lookSoon(): void {
    if (this.#isWaiting) return;
    this.#isWaiting = true;
    const ticks = 0.1 + (this.#platform.random() * Math.min(this.#roster.size, 20)) / 2;
    this.#timers.after(Math.round(ticks * this.#platform.timing.tick), () => {
      this.#isWaiting = false;
      if (this.#replica.isHolding) this.lookSoon();
      else this.#adopt((info) => unixTimeOf(info.originStamp) < (this.#roster.get(info.nodeId)?.startedAt ?? 0));
    });
  }

  /** After a collision: the other node's stamps may have covered infos of this one. */
  republishOwn(): void {
    this.#adopt(({ nodeId }) => nodeId === this.#platform.id);
  }

  #adopt(isOrphan: (info: Info) => boolean): void {
    for (const info of this.#platform.gossip.store.held()) {
      const { key, value } = info;
      if (isProtocolKey(key) || !isOrphan(info)) continue;
      if (!hasData(value.bytes) || isOfApplication(valueData(value.bytes))) this.#replica.republish(key, info);
    }
  }
}
