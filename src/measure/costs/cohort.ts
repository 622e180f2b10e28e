import { type Duration, millisecond, type Time } from "../../kernel/time.ts";
import type { Payer } from "../../network/observer.ts";
import type { Borders } from "../bytes/borders.ts";
import { NodeSums } from "../bytes/node-sums.ts";
import type { Span } from "../bytes/phases.ts";
import type { SpreadVersion } from "../spread/version.ts";

/** The last share of the oldest update's time under watch. A copy sent in it shows that copies are still flowing. */
const lastStretch = 0.2;

/** How long the updates were watched, and how long they would have had to be. */
export interface Watch {
  readonly end: Time;
  /** The time after an update's last delivery for which its copies still count. */
  readonly settle: Duration;
  /** The longest silence after which the protocol could still send a copy. */
  readonly pause: Duration;
  /** Whether copies were still queued in an overloaded cluster. */
  readonly isOverloaded: boolean;
}

/** The updates of one kind or form of key in one stage of the run, and their wire bytes by age when sent. */
export class Cohort {
  readonly ledger: ByteLedger;
  /** The times at which the updates were published, in any order. */
  readonly publications: Time[] = [];
  /** The node that made each of the `publications`. */
  readonly writers: number[] = [];
  first: Time = Number.POSITIVE_INFINITY;
  last: Time = 0;
  /** When the first update reached its last node. */
  #firstReached: Time = 0;
  /** The infos that entered their origins' stores, and their bytes. */
  readonly infos = { count: 0, bytes: 0 };
  /** The wire bytes of the copies, indexed by `ageBinOf` their age when sent. */
  readonly bytesByAge: number[] = [];
  /** The payers of messages that hold nothing else, which saves an object for most messages. */
  readonly #soleShares: CohortShare[] = [];
  /** The highest age at which a copy was sent. */
  oldestCopy: Duration = 0;
  kept: { readonly until: Time; readonly cohort: Cohort } | null = null;

  constructor(ledger: ByteLedger) {
    this.ledger = ledger;
  }

  /** Merges cohorts that share a ledger into one, or returns undefined if there are none. */
  static union(cohorts: readonly Cohort[]): Cohort | undefined {
    if (cohorts[0] === undefined || cohorts.length === 1) return cohorts[0];
    const all = new Cohort(cohorts[0].ledger);
    for (const one of cohorts) {
      if (one.first < all.first) all.#firstReached = one.#firstReached;
      all.#addAll(one);
      for (const [ageBin, bytes] of one.bytesByAge.entries())
        all.bytesByAge[ageBin] = (all.bytesByAge[ageBin] ?? 0) + bytes;
      all.oldestCopy = Math.max(all.oldestCopy, one.oldestCopy);
      all.infos.count += one.infos.count;
      all.infos.bytes += one.infos.bytes;
    }
    return all;
  }

  /** Returns the cohort as it is at this time, with a copy of its `ledger`. What is reported later of earlier times is added. */
  keep(until: Time, ledger: ByteLedger): Cohort {
    const cohort = new Cohort(ledger);
    cohort.#addAll(this);
    cohort.#firstReached = this.#firstReached;
    cohort.bytesByAge.push(...this.bytesByAge);
    cohort.oldestCopy = this.oldestCopy;
    this.kept = { until, cohort };
    return cohort;
  }

  published(version: SpreadVersion): void {
    const { publishedAt, lastReachedAt, length, origin } = version;
    if (this.kept !== null && publishedAt < this.kept.until) this.kept.cohort.published(version);
    if (publishedAt < this.first) this.#firstReached = lastReachedAt;
    this.#add(publishedAt, origin);
    if (length > 0) this.infos.count++;
    this.infos.bytes += length;
  }

  #addAll({ publications, writers }: Cohort): void {
    for (const [index, time] of publications.entries()) this.#add(time, writers[index] ?? 0);
  }

  #add(time: Time, writer: number): void {
    this.writers.push(writer);
    this.publications.push(time);
    this.first = Math.min(this.first, time);
    this.last = Math.max(this.last, time);
  }

  /** The payer of a message of which this fraction is copies of this age. `next` pays for the other cohorts in it. */
  share(fraction: number, age: Duration, next: CohortShare | null): CohortShare {
    const ageBin = ageBinOf(age);
    const sole = this.#soleShares;
    while (sole.length <= ageBin) {
      this.bytesByAge.push(0);
      sole.push(new CohortShare(this, sole.length, 1, null));
    }
    if (age > this.oldestCopy) this.oldestCopy = age;
    return (fraction === 1 && sole[ageBin]) || new CohortShare(this, ageBin, fraction, next);
  }

  /**
   * The mean cost of an update that was watched until `end`. The last updates have not had all their copies by then, so
   * the bytes of each age are divided among the updates that got that old (the estimator for censored costs of Lin et
   * al., 1997). If all got old enough, this is the plain mean.
   */
  meanCost(end: Time): number {
    const watched = Float64Array.from(this.publications, (time) => end - time).sort();
    let tooYoung = 0;
    let cost = 0;
    for (const [ageBin, bytes] of this.bytesByAge.entries()) {
      while (tooYoung < watched.length - 1 && (watched[tooYoung] ?? 0) <= ageBin * ageBin * millisecond) tooYoung++;
      cost += bytes / (watched.length - tooYoung);
    }
    return cost;
  }

  /** Whether no update was watched for long enough to see all its copies, so that `meanCost` is a lower bound. */
  isCutShort({ end, settle, pause, isOverloaded }: Watch): boolean {
    const silentFrom = Math.max(this.#firstReached, this.first + this.oldestCopy);
    const mayResume = end < Math.min(silentFrom + pause, this.#firstReached + settle);
    return isOverloaded || mayResume || this.oldestCopy > (1 - lastStretch) * (end - this.first);
  }
}

/** The bin of an age. Bins widen with the age: they span 3 ms at 1 ms, and 0.2 s at 10 s. */
function ageBinOf(age: Duration): number {
  return Math.floor(Math.sqrt(age / millisecond));
}

/** A cohort's part of one message, linked to the parts of the message's other cohorts. */
export class CohortShare implements Payer {
  readonly #cohort: Cohort;
  readonly #ageBin: number;
  readonly #fraction: number;
  readonly #next: CohortShare | null;

  constructor(cohort: Cohort, ageBin: number, fraction: number, next: CohortShare | null) {
    this.#cohort = cohort;
    this.#ageBin = ageBin;
    this.#fraction = fraction;
    this.#next = next;
  }

  charge(time: Time, from: number, to: number, bytes: number): void {
    for (let share: CohortShare | null = this; share !== null; share = share.#next) {
      const { ledger, bytesByAge, kept } = share.#cohort;
      if (ledger.frame.stage === "closed") return;
      const own = bytes * share.#fraction;
      bytesByAge[share.#ageBin] = (bytesByAge[share.#ageBin] ?? 0) + own;
      ledger.add(time, from, to, own);
      // Acknowledgements are reported long after they were sent.
      if (kept === null || time >= kept.until) continue;
      kept.cohort.bytesByAge[share.#ageBin] = (kept.cohort.bytesByAge[share.#ageBin] ?? 0) + own;
      kept.cohort.ledger.addToSums(from, to, own);
    }
  }
}

/** The settings and the state that all ledgers of a run share. */
export interface LedgerFrame {
  readonly borders: Borders;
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
  crossRegion = 0;
  readonly bySender: NodeSums;
  /** The bytes in each bin from time 0. */
  readonly byBin: number[] = [];
  beforeWindow = 0;
  inWindow = 0;
  readonly frame: LedgerFrame;

  constructor(frame: LedgerFrame) {
    this.frame = frame;
    this.bySender = new NodeSums(frame.borders.sites.length);
  }

  /** The ledger's sums so far. Earlier bins do not change, so those are shared. */
  copy(): ByteLedger {
    const { total, crossSite, crossRegion, byBin } = this;
    const copy = Object.assign(new ByteLedger(this.frame), { total, crossSite, crossRegion, byBin });
    for (const [index, bytes] of this.bySender.sums().entries()) copy.bySender.add(index + 1, bytes);
    return copy;
  }

  addToSums(from: number, to: number, bytes: number): void {
    const border = this.frame.borders.between(from, to);
    this.total += bytes;
    this.bySender.add(from, bytes);
    if (border !== null) this.crossSite += bytes;
    if (border === "region") this.crossRegion += bytes;
  }

  add(time: Time, from: number, to: number, bytes: number): void {
    const { bin, window, stage } = this.frame;
    const { byBin } = this;
    this.addToSums(from, to, bytes);
    if (stage !== "running") return;
    this.frame.wire.charge(from, bytes);
    const index = Math.floor(time / bin);
    while (byBin.length <= index) byBin.push(0);
    byBin[index] = (byBin[index] ?? 0) + bytes;
    if (time < window.from) this.beforeWindow += bytes;
    else if (time < window.to) this.inWindow += bytes;
  }
}
