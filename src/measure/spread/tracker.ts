import { assertDefined } from "../../kernel/assert.ts";
import { Slabs } from "../../kernel/slabs.ts";
import type { Duration, Time } from "../../kernel/time.ts";
import type { TracedWrite } from "../../simulation/traced.ts";
import type { CompletedSpread, LackingVersion } from "../faults/spread-watch.ts";
import type { Case } from "../metrics/case.ts";
import type { Part } from "../metrics/part.ts";
import { Histogram } from "../stats/histogram.ts";
import type { Conditions } from "../world/conditions.ts";
import type { Audience } from "./audience.ts";
import { CatchUps } from "./catch-up.ts";
import { type Closing, Deliveries, type OwedDelivery } from "./deliveries.ts";
import type { SampleUpdate, UpdateSampler } from "./sample-update.ts";
import { SpreadSamples } from "./samples.ts";
import {
  crosses,
  firstBlocked,
  hasVersion,
  heldIndex,
  isComplete,
  isSettled,
  positionAfter,
  type Sequence,
  type SpreadVersion,
  sequenceOf,
  type TrackedKey,
  tiedWith,
  type UpdateStage,
} from "./version.ts";

export interface TrackerOptions
  extends Pick<
    Conditions,
    "clusters" | "bound" | "deadlines" | "wallTime" | "untimedUntil" | "excludedEnd" | "evidence" | "thresholds"
  > {
  readonly part: Part;
  readonly sampler?: UpdateSampler;
  readonly onPublish?: (time: Time, origin: number) => void;
  /** Is called when a version, in the window or not, has reached every node before the end of the run. */
  readonly onSpread?: (time: Time, spread: CompletedSpread) => void;
  /** Is called for each version, in the window or not, when it is followed no further. */
  readonly onFinished?: (version: SpreadVersion) => void;
  readonly onLacking?: (version: LackingVersion) => void;
  /** Whether a node would lack a publisher's versions even without faults. `onLacking` leaves such nodes out. */
  readonly isKeptApart?: (origin: number, node: number) => boolean;
  /** Is called when an arrival takes a version of the window to a threshold, or the version is censored at one. */
  readonly onReached?: (percent: number, found: Case, stage: UpdateStage) => void;
}

/** Follows each version from its publication until every node has it, or has stopped waiting for it. */
export class SpreadTracker {
  readonly samples: SpreadSamples;
  readonly deliveries: Deliveries;
  readonly catchUps: CatchUps;
  readonly keys = new Map<string, TrackedKey>();
  readonly #options: TrackerOptions;
  readonly #audience: Audience;
  readonly #nodes: readonly number[];
  readonly #open = new Set<Sequence>();
  readonly #slabs = new Slabs<Int32Array>(Int32Array);
  /** The times to 99 % for showing progress, since `samples` gets the latest version of a key only at the end. */
  readonly #t99SoFar = new Histogram();
  /** The latest versions that each node held when it went down, until it loses its memory. None is owed twice. */
  readonly #kept = new Map<number, Set<SpreadVersion>>();
  /** The versions that each node lost with its memory, by key. They were delivered once, and are not owed again. */
  readonly #forgotten = new Map<number, Map<TrackedKey, SpreadVersion>>();
  /** The latest versions that no live node held at the end. A write after the end does not make them owed again. */
  readonly #extinct = new Set<SpreadVersion>();
  #endTime: Time | null = null;

  constructor(options: TrackerOptions, audience: Audience) {
    this.#options = options;
    this.#audience = audience;
    this.#nodes = options.clusters.map((_, index) => index + 1);
    this.samples = new SpreadSamples(options.thresholds);
    this.deliveries = new Deliveries(options, audience);
    this.catchUps = new CatchUps(audience, options.deadlines);
  }

  /** The median time to 99 % of the nodes, of the versions that have got there. */
  medianSoFar(): Duration | null {
    const { total } = this.#t99SoFar;
    return total === 0 ? null : this.#t99SoFar.atRank(Math.ceil(total / 2));
  }

  sampleUpdate(): SampleUpdate | null {
    const { sampler } = this.#options;
    const version = sampler?.version;
    if (!version) return null;
    const absent = this.#nodes.filter((node) => this.#audience.wasAbsent(node, version));
    // A node that is back, and still lacks what others hold, has missed it.
    const isOwed = version.missedFor !== null && this.#audience.isHeld(version);
    return sampler.measurement(absent.filter((node) => !(isOwed && Number.isFinite(this.#audience.upSince(node)))));
  }

  isInWindow(time: Time): boolean {
    const { from, to } = this.#options.part;
    return this.#endTime === null && time >= from && time < to && time !== this.#options.excludedEnd;
  }

  /** Notes the end of the run. Later versions are followed only because they may replace earlier ones. */
  ended(time: Time): void {
    this.#endTime = time;
    this.deliveries.endTime = time;
    this.catchUps.endTime = time;
    for (const { latest } of this.keys.values())
      if (latest && !this.#audience.isHeld(latest)) this.#extinct.add(latest);
  }

  publish(time: Time, origin: number, key: TrackedKey, write: Omit<TracedWrite, "key">): SpreadVersion {
    this.#options.onPublish?.(time, origin);
    const { latest, newest } = key;
    const sequence = sequenceOf(key, origin) ?? this.#newSequence(key, origin);
    const isNewest = newest === null || write.time > newest.valueTime;
    const { part, untimedUntil } = this.#options;
    const isEarly = this.#endTime === null && time < part.from && part.from === untimedUntil;
    const index = (sequence.last?.index ?? 0) + 1;
    const version: SpreadVersion = {
      sequence,
      index,
      coversUpTo: index,
      replaces: null,
      key: key.text,
      origin,
      originUpSince: this.#audience.upSince(origin),
      originDownAt: Number.POSITIVE_INFINITY,
      publishedAt: time,
      starts: this.#audience.starts,
      valueTime: write.time,
      // A stamp that is no number lies beyond all virtual time.
      expiry: Number(write.ttlStamp),
      isTombstone: write.isEmpty,
      // A tombstone deletes its key however late it comes.
      isPerishable: key.isUsers && !write.isEmpty,
      isOutranked: !isNewest && newest.origin !== origin,
      length: 0,
      group: isEarly || this.isInWindow(time) ? key.group : null,
      stage: isEarly ? "early" : "timed",
      lastReachedAt: time,
      audience: this.#audience.sizeFor(origin),
      reached: 0,
      exact: 0,
      passedOverAt: null,
      formerHolders: null,
      postponed: null,
      times: [],
      wasAwaited: false,
      reachedLateNode: false,
      bound: 0,
      lateNodes: 0,
      missedFor: null,
      shortfall: null,
    };
    this.deliveries.owe(version, version.audience - Number(this.#audience.awaits(origin, version)));
    if (version.group !== null) {
      version.group.published++;
      if (isEarly) version.group.early++;
      else if (key.isUsers) this.samples.firstTimed ??= time;
      if (!version.isOutranked) this.#options.sampler?.published(version);
      if (key.isUsers) key.group.byUser.set(origin, (key.group.byUser.get(origin) ?? 0) + 1);
    }
    if (isNewest) this.catchUps.replacing(time, key, version);
    if (isNewest) key.newest = version;
    else if (newest.sequence !== sequence && newest.valueTime === write.time) newest.isOutranked = true;
    if (this.#endTime === null) {
      if (latest !== null && isSettled(latest)) this.#finish(time, latest);
      key.latest = version;
    }
    const tied = isNewest ? [] : tiedWith(version);
    sequence.last = version;
    this.#cross(time, version);
    if (!isSettled(version)) this.#keepOpen(version);
    this.arrive(time, origin, version);
    for (const other of tied) {
      other.coversUpTo = index;
      if (hasVersion(other.origin, other)) this.#advance(time, other.origin, sequence, index, other);
    }
    return version;
  }

  /** Delivers a version to a node, and returns whether the version was new to the node and still spreading. */
  arrive(time: Time, node: number, version: SpreadVersion): boolean {
    const { sequence, coversUpTo } = version;
    if (hasVersion(node, version) || this.deliveries.isExpired(time, node, version)) return false;
    const wasOpen = !isSettled(version);
    if (!wasOpen && this.#audience.isLateFor(node, version)) version.reachedLateNode = true;
    this.#advance(time, node, sequence, coversUpTo, version);
    if (sequence.key.sequences.length > 1) this.#replaceOthers(time, node, version);
    return wasOpen;
  }

  nodeDown(node: number, closing: Closing): void {
    const { time } = closing;
    for (const sequence of this.#open) {
      for (const version of sequence.open) {
        if (version.origin === node) version.originDownAt = Math.min(version.originDownAt, time);
        if (!this.#audience.awaits(node, version) || version.passedOverAt?.has(node)) continue;
        if (!hasVersion(node, version) && this.deliveries.postpone(node, version, closing)) continue;
        if (hasVersion(node, version)) {
          version.formerHolders = (version.formerHolders ?? new Set()).add(node);
          // In a long wait, churn would leave only nodes that lack the version, and censor shares that it did reach.
          if (time > Math.max(this.deliveries.endTime, version.publishedAt + this.#options.deadlines.delivery))
            continue;
          version.reached--;
        } else this.#giveUp(node, version, closing);
        version.audience--;
        this.#cross(time, version);
      }
      this.#retire(time, sequence);
    }
    const kept = new Set<SpreadVersion>();
    for (const key of this.keys.values()) {
      this.#closeLate(key, [node], closing);
      if (key.latest !== null && hasVersion(node, key.latest)) kept.add(key.latest);
    }
    this.#kept.set(node, kept);
  }

  memoryLost(node: number): void {
    this.#kept.delete(node);
    const forgotten = this.#forgotten.getOrInsert(node, new Map());
    for (const key of this.keys.values()) {
      if (key.latest !== null && hasVersion(node, key.latest)) forgotten.set(key, key.latest);
      for (const sequence of key.sequences) sequence.held[sequence.heldAt + node] = 0;
    }
  }

  /** Yields the counted deliveries that have not been made, lazily, since there may be millions. */
  *unmade(time: Time): Generator<OwedDelivery, void> {
    for (const key of this.keys.values()) {
      const late = this.#owedToLateNodes(key, time);
      for (const version of new Set([...key.sequences.flatMap(({ open }) => open), late])) {
        if (version === null || version.group === null) continue;
        for (const node of this.#nodes) {
          if (hasVersion(node, version)) continue;
          if (this.#audience.awaits(node, version) || (version === late && this.#audience.isLateFor(node, version)))
            yield { node, version };
        }
      }
    }
  }

  /** Settles all deliveries and catch-ups that are still open. */
  close(closing: Closing): void {
    this.catchUps.close(closing);
    for (const key of this.keys.values()) {
      this.#closeLate(key, this.#nodes, closing);
      for (const version of key.sequences.flatMap(({ open }) => open)) {
        for (const node of this.#nodes) {
          if (!hasVersion(node, version) && this.#audience.awaits(node, version))
            this.deliveries.close(node, version, closing);
        }
        this.#finishAtClose(closing.time, version);
      }
      if (key.latest !== null && isSettled(key.latest)) this.#finishAtClose(closing.time, key.latest);
    }
  }

  #newSequence(key: TrackedKey, writer: number): Sequence {
    const heldAt = this.#slabs.take(this.#nodes.length + 1);
    const held = this.#slabs.current;
    const sequence = { key, writer: key.isUsers ? writer : 0, open: [], valueTimes: [], last: null, held, heldAt };
    key.sequences.push(sequence);
    return sequence;
  }

  /** The version that nodes which started after it are owed: the key's latest, if unexpired and still held. */
  #owedToLateNodes({ latest }: TrackedKey, time: Time): SpreadVersion | null {
    if (latest === null || latest.starts === this.#audience.starts) return null;
    if (latest.isOutranked || latest.expiry <= (this.#endTime ?? time)) return null;
    return this.#audience.isHeld(latest) && !this.#extinct.has(latest) ? latest : null;
  }

  #closeLate(key: TrackedKey, nodes: readonly number[], closing: Closing): void {
    const version = this.#owedToLateNodes(key, closing.time);
    if (version === null) return;
    for (const node of nodes) {
      if (!this.#audience.isLateFor(node, version) || this.#audience.awaits(node, version)) continue;
      if (this.#hasForgotten(node, version)) continue;
      if (!this.#kept.get(node)?.has(version)) this.deliveries.closeLate(node, version, closing);
    }
    if (!isSettled(version) && !version.sequence.open.includes(version)) this.#keepOpen(version);
  }

  #hasForgotten(node: number, version: SpreadVersion): boolean {
    return this.#forgotten.get(node)?.get(version.sequence.key) === version;
  }

  #keepOpen(version: SpreadVersion): void {
    const { sequence, index, valueTime } = version;
    const position = positionAfter(sequence, index);
    sequence.open.splice(position, 0, version);
    sequence.valueTimes.splice(position, 0, valueTime);
    this.#open.add(sequence);
  }

  /**
   * Another writer's value stands in for a version only once it has replaced that version at some node. Otherwise two
   * writers on either side of a partition would deliver each other's updates.
   */
  #replaceOthers(time: Time, node: number, arrived: SpreadVersion): void {
    arrived.replaces ??= [];
    const { replaces, sequence: own } = arrived;
    let holders: number[] | undefined;
    for (const [position, sequence] of own.key.sequences.entries()) {
      const [held, replaced] = [heldIndex(sequence, node), replaces[position] ?? 0];
      replaces[position] = Math.max(held, replaced);
      if (sequence === own) continue;
      if (held < replaced) this.#advance(time, node, sequence, replaced, arrived);
      if (held <= replaced) continue;
      holders ??= this.#nodes.filter((holder) => hasVersion(holder, arrived));
      for (const holder of holders) {
        if (heldIndex(sequence, holder) < held) this.#advance(time, holder, sequence, held, arrived);
      }
    }
  }

  /** Records that by holding `arrived`, the node has all versions of the sequence up to `index`. */
  #advance(time: Time, node: number, sequence: Sequence, index: number, arrived: SpreadVersion): void {
    const { open } = sequence;
    const before = heldIndex(sequence, node);
    const first = positionAfter(sequence, before);
    sequence.held[sequence.heldAt + node] = index;
    const { sampler } = this.#options;
    const sampled = sampler?.version;
    if (sampled?.sequence === sequence && before < sampled.index && sampled.index <= index) {
      if (this.#standsIn(time, node, sampled, arrived))
        sampler?.reached(time, node, this.#audience.wasAbsent(node, sampled));
    }
    let isAnySettled = false;
    for (let position = first; position < open.length; position++) {
      const version = assertDefined(open[position]);
      if (version.index > index) break;
      if (!this.#audience.awaits(node, version)) continue;
      if (version.postponed?.has(node)) this.#reachPostponed(time, node, version, arrived);
      else if (this.#standsIn(time, node, version, arrived)) this.#reach(time, node, version, arrived);
      else this.deliveries.passOver(time, node, version);
      isAnySettled ||= isSettled(version);
    }
    if (isAnySettled) this.#retire(time, sequence);
  }

  /** Whether `arrived` delivers the version. An earlier write that wins by a wrong clock delivers nothing new. */
  #standsIn(time: Time, node: number, version: SpreadVersion, arrived: SpreadVersion): boolean {
    if (version === arrived) return true;
    return arrived.publishedAt >= version.publishedAt && !this.deliveries.isExpired(time, node, version);
  }

  #reach(time: Time, node: number, version: SpreadVersion, arrived: SpreadVersion): void {
    const { origin, publishedAt } = version;
    const { bound, part, onReached } = this.#options;
    const isExact = version === arrived;
    version.reached++;
    version.lastReachedAt = time;
    if (isExact) version.exact++;
    if (node !== origin) version.wasAwaited = true;
    const own = bound(origin, node);
    // The value of a nearer node can be there sooner than this one could.
    const least = arrived.origin === origin ? own : Math.min(own, bound(arrived.origin, node));
    if (least > version.bound) version.bound = least;
    const crossed = version.times.length;
    this.#cross(time, version);
    if (version.group === null) return;
    const isTimed = version.stage === "timed";
    if (onReached !== undefined) this.#tell(time, node, version, { arrived, crossed });
    if (node === origin) return;
    this.deliveries.arrived(time, node, version, isExact);
    const { timed, early } = this.samples.stages;
    (isTimed ? timed : early).arrivals.add(time - publishedAt);
    if (isExact && isTimed && time < part.to && this.#endTime === null) this.samples.deliveredBytes += version.length;
  }

  /** Ends the wait of a node that has restarted. From here on it counts like any node that started later. */
  #reachPostponed(time: Time, node: number, version: SpreadVersion, arrived: SpreadVersion): void {
    if (!this.#standsIn(time, node, version, arrived)) this.deliveries.passOver(time, node, version);
    else if (version.postponed?.get(node)?.isTimed) this.#reach(time, node, version, arrived);
    else {
      version.audience--;
      version.reachedLateNode = true;
      this.deliveries.caughtUp(version);
      this.#cross(time, version);
    }
    version.postponed?.delete(node);
    this.#kept.set(node, (this.#kept.get(node) ?? new Set()).add(version));
  }

  /** Closes the delivery to a node that goes down without the version, which has thus taken at least this long. */
  #giveUp(node: number, version: SpreadVersion, closing: Closing): void {
    this.deliveries.close(node, version, closing);
    if (version.isOutranked) return;
    const waited = closing.time - version.publishedAt;
    if (waited > 0) version.wasAwaited = true;
    const least = this.#options.bound(version.origin, node);
    if (least <= waited && least > version.bound) version.bound = least;
  }

  /** Records the time of each threshold that the version has newly crossed. */
  #cross(time: Time, version: SpreadVersion): void {
    const { times, publishedAt } = version;
    const { thresholds } = this.#options;
    if (isComplete(version, thresholds)) return;
    const took = time - publishedAt;
    while (
      times.length < thresholds.length &&
      crosses(version.reached, version.audience, thresholds[times.length] ?? 100)
    ) {
      if (thresholds[times.length] === 99 && version.group !== null && version.wasAwaited) this.#t99SoFar.add(took);
      times.push(took);
    }
    if (isComplete(version, thresholds) && version.wasAwaited && version.shortfall === null && this.#endTime === null)
      this.#options.onSpread?.(time, { publishedAt, took });
  }

  #retire(time: Time, sequence: Sequence): void {
    const { open, key } = sequence;
    for (let position = open.length - 1; position >= 0; position--) {
      const version = assertDefined(open[position]);
      if (!isSettled(version)) continue;
      if (version !== key.latest) this.#finish(time, version);
      open.splice(position, 1);
      sequence.valueTimes.splice(position, 1);
    }
    if (open.length === 0) this.#open.delete(sequence);
  }

  /** Reports the thresholds that an arrival has crossed. `crossed` counts those that were crossed before it. */
  #tell(time: Time, node: number, version: SpreadVersion, event: { arrived: SpreadVersion; crossed: number }): void {
    const { key, publishedAt } = version;
    const newerFrom = version === event.arrived ? null : event.arrived.publishedAt;
    const what = { type: "arrival", key, publishedAt, newerFrom, node, subject: null } as const;
    for (const threshold of this.#options.thresholds.slice(event.crossed, version.times.length)) {
      this.#options.onReached?.(threshold, { time, took: time - publishedAt, what }, version.stage);
    }
  }

  #finishAtClose(time: Time, version: SpreadVersion): void {
    this.#finish(time, version);
    if (version.missedFor === null || this.#options.onLacking === undefined) return;
    const audience = this.#audience;
    const { shortfall, publishedAt, expiry } = version;
    const isOwedLate = (node: number): boolean =>
      (shortfall?.late ?? 0) > 0 && audience.isLateFor(node, version) && !this.#hasForgotten(node, version);
    const lacking = this.#nodes.filter(
      (node) =>
        Number.isFinite(audience.upSince(node)) &&
        !hasVersion(node, version) &&
        !this.#options.isKeptApart?.(version.origin, node) &&
        (audience.awaits(node, version) || isOwedLate(node)),
    );
    if (lacking.length === 0) return;
    const upSince = lacking.reduce((first, node) => Math.min(first, audience.upSince(node)), Infinity);
    const faults = this.deliveries.faultsAgainst(version, lacking);
    this.#options.onLacking({ since: Math.max(upSince, publishedAt), isExpired: expiry <= time, faults });
  }

  #finish(time: Time, version: SpreadVersion): void {
    this.samples.add(version);
    this.#options.onFinished?.(version);
    if (version.shortfall === null) return;
    const { key, publishedAt } = version;
    const { age, node } = version.shortfall;
    const what = { type: "arrival", key, publishedAt, newerFrom: null, node, isLacking: true, subject: null } as const;
    const { thresholds } = this.#options;
    for (const threshold of thresholds.slice(firstBlocked(version, thresholds))) {
      this.#options.onReached?.(threshold, { time, took: age, what }, "timed");
    }
  }
}
