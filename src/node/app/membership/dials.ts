import type { Neighbour } from "../../../gossip/extension/extension.ts";
import { routineReasons } from "../../../gossip/peers/close-reason.ts";
import type { Duration } from "../../../kernel/time.ts";
import type { Member } from "../interface.ts";
import type { NodeParts } from "../parts.ts";
import type { Timing } from "../platform.ts";

/** The pause between two dials of a search that has lasted that long: by default from 2 s to a minute. */
export function redialPause(age: Duration, { tick }: Timing): Duration {
  return Math.min(age / 10 + 2 * tick, 60 * tick);
}

/** The dials of one search. */
export class Dials {
  readonly #parts: NodeParts;
  readonly #addresses = new Set<string | null>();

  constructor(parts: NodeParts) {
    this.#parts = parts;
  }

  get pending(): Neighbour[] {
    return [...this.#parts.extension.links].filter(({ peerId, dialled }) => peerId === 0 && this.has(dialled));
  }

  has(address: string | null): boolean {
    return this.#addresses.has(address);
  }

  add({ address }: Member): void {
    this.#addresses.add(address);
    this.#parts.platform.dial(address);
  }

  forget(address: string | null): void {
    this.#addresses.delete(address);
  }

  /** One link is enough, even if others have answered in the same instant. */
  keepOnly(kept: Neighbour): void {
    this.#giveUp([...this.#parts.extension.links].filter((link) => link !== kept && this.has(link.dialled)));
  }

  /** Gives up on those that have no answer. Otherwise they would all become links when the outage ends. */
  cancel(): void {
    if (this.#addresses.size > 0) this.#giveUp(this.pending);
  }

  /** Where two nodes have dialled each other, the higher id hangs up. If this one did too, no link would be left. */
  #giveUp(dials: readonly Neighbour[]): void {
    const { extension, platform } = this.#parts;
    const yielding = [...extension.links].filter(({ dialled, peerId }) => dialled === null && peerId > platform.id);
    this.#addresses.clear();
    for (const link of dials)
      if (!yielding.some(({ address }) => address === link.dialled)) link.hangUp(routineReasons.unneeded);
  }
}
