import type { Duration, Time } from "../../kernel/time.ts";
import { NodeSums } from "../bytes/node-sums.ts";
import type { Span } from "../bytes/phases.ts";

/** What all ledgers of a run share. */
export interface LedgerFrame {
  /** The site of each node, by its id - 1. */
  readonly sites: Int32Array;
  /** Whether they differ. In a large cluster, each look-up misses the cache. */
  readonly hasSites: boolean;
  readonly bin: Duration;
  readonly window: Span;
  /** Counts all wire bytes of the run, and needs to know whose bytes wait for a full link. */
  readonly wire: { charge(from: number, bytes: number): void };
  /** After the end of the run, bytes still count towards an update's cost, but belong to no span of time. */
  stage: "running" | "draining" | "closed";
}

/** Where and when the wire bytes of some updates were sent. */
export class ByteLedger {
  total = 0;
  crossSite = 0;
  readonly bySender: NodeSums;
  /** By bin from time 0. */
  readonly byBin: number[] = [];
  beforeWindow = 0;
  inWindow = 0;
  readonly frame: LedgerFrame;

  constructor(frame: LedgerFrame) {
    this.frame = frame;
    this.bySender = new NodeSums(frame.sites.length);
  }

  add(time: Time, from: number, to: number, bytes: number): void {
    const { sites, hasSites, bin, window, stage } = this.frame;
    const { byBin } = this;
    this.total += bytes;
    this.bySender.add(from, bytes);
    if (hasSites && sites[from - 1] !== sites[to - 1]) this.crossSite += bytes;
    if (stage !== "running") return;
    this.frame.wire.charge(from, bytes);
    const index = Math.floor(time / bin);
    while (byBin.length <= index) byBin.push(0);
    byBin[index] = (byBin[index] ?? 0) + bytes;
    if (time < window.from) this.beforeWindow += bytes;
    else if (time < window.to) this.inWindow += bytes;
  }
}
