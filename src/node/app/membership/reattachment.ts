import type { Neighbour } from "../../../gossip/extension/extension.ts";
import type { Cancel } from "../interface.ts";
import type { NodeParts } from "../parts.ts";
import { coverage } from "../repairs.ts";
import { Dials } from "./dials.ts";

/** In ticks: for the answer to a ping and to a dial, and for a node that has answered to bring the sentinel. */
const waits = { ping: 0.75, dial: 0.5, sentinel: 3 };
/** After so many candidates in vain, the waits are that many times shorter. */
const speedups = [2, 4, 8, 16, 32];

/**
 * One search for a way back to the root, which is also the election of the next root, as in the bully algorithm
 * (Garcia-Molina, 1982). The node tries the members that precede it in the succession, ever faster, and takes
 * over if none helps. While its parent answers, it waits: so only the top of a subtree moves, and the tree stays wide.
 */
export class Reattachment {
  readonly #parts: NodeParts;
  readonly #candidates: number[];
  readonly #takeOver: () => void;
  readonly #dials: Dials;
  readonly #pinged = new Set<Neighbour>();
  readonly #forwarders = new Set<number>();
  /** Since the last answer. */
  #tried = 0;
  #cancelTimer: Cancel = () => {};

  constructor(parts: NodeParts, candidates: readonly number[], takeOver: () => void) {
    this.#parts = parts;
    this.#candidates = [...candidates];
    this.#takeOver = takeOver;
    this.#dials = new Dials(parts);
    this.resume();
  }

  /** Returns whether the search was waiting for this link. A forward may have led to it. */
  answered(link: Neighbour): boolean {
    if (link.dialled === null && !this.#pinged.has(link)) return false;
    this.#tried = 0;
    this.#dials.keepOnly(link);
    this.#continueAfter(waits.sentinel);
    return true;
  }

  /** A refused dial needs no timeout. */
  closed({ dialled }: Neighbour): void {
    if (this.#dials.has(dialled) && this.#dials.pending.length === 0) this.resume();
  }

  /** The core follows the forward. If that leads nowhere, the server is asked once more. */
  forwardedBy(id: number): void {
    if (!this.#forwarders.has(id) && this.#candidates[0] !== id) this.#candidates.unshift(id);
    this.#forwarders.add(id);
    this.#continueAfter(waits.dial);
  }

  resume(): void {
    this.#continueAfter(0);
  }

  stop(): void {
    this.#cancelTimer();
    this.#dials.cancel();
  }

  #continueAfter(ticks: number): void {
    const { platform, timers } = this.#parts;
    this.#cancelTimer();
    this.#cancelTimer = timers.after(Math.round(ticks * platform.timing.tick), () => this.#tryNext());
  }

  /** One at a time, as in Happy Eyeballs (RFC 8305): dials that start together would all become links. */
  #tryNext(): void {
    const id = this.#candidates.shift();
    const isLast = !this.#candidates.some((other) => this.#parts.roster.has(other));
    const speedup = isLast ? 1 : (speedups.findLast((factor) => factor <= this.#tried) ?? 1);
    this.#tried++;
    if (id === undefined) this.#takeOver();
    else this.#continueAfter(this.#try(id) / speedup);
  }

  /** Returns how long to wait. */
  #try(id: number): number {
    const { extension, roster } = this.#parts;
    const member = roster.get(id);
    if (member === undefined) return 0;
    const link = [...extension.links].find(({ peerId }) => peerId === id);
    if (link === undefined) {
      coverage.mark?.("reattachment");
      this.#dials.add(member);
      return waits.dial;
    }
    this.#pinged.add(link);
    link.ping();
    return waits.ping;
  }
}
