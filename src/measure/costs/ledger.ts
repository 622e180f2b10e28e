import type { Duration, Time } from "../../kernel/time.ts";
import { NodeSums } from "../bytes/node-sums.ts";
import type { Span } from "../bytes/phases.ts";

/** What all ledgers of a run share. */
export interface LedgerFrame {
  /** The site of each node, by its id - 1. */
  readonly sites: Int32Array;
  /** Whether the nodes are at several sites. If not, `sites` is skipped, whose look-ups can miss the cache. */
  readonly hasSites: boolean;
  readonly bin: Duration;
  readonly window: Span;
  /** The counter of all wire bytes of the run, which needs to know whose bytes wait for a full link. */
  readonly wire: { charge(from: number, bytes: number): void };
  /** The stage of the run. While it drains, bytes still count towards an update's cost, but towards no bin. */
  stage: "running" | "draining" | "closed";
}

/** Where and when the wire bytes of some updates were sent. */
export class ByteLedger {
  total = 0;
  crossSite = 0;
  readonly bySender: NodeSums;
  /** The bytes in each bin from time 0. */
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
