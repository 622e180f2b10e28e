import type { Duration, Time } from "../../kernel/time.ts";
import { isCut } from "../../scenario/faults/kinds.ts";
import { isLossy } from "../../scenario/network/rates.ts";
import { longestDrain } from "../../simulation/drain.ts";
import type { Driver } from "../../simulation/driver.ts";
import type { FaultEffect } from "../../simulation/faults/fault-effect.ts";
import type { DrainMoment, Probe } from "../../simulation/trace.ts";
import type { ClockTime, TracedMessage } from "../../simulation/traced.ts";
import type { Pace } from "../pace.ts";
import type { Reach } from "../reach.ts";
import { hasVersion } from "./sequence.ts";
import type { SpreadVersion } from "./version.ts";

/** So many copies in vain show that a link lets nothing through, or that its receiver refuses the update. */
const maxCopiesInVain = 200;

/** So many messages between nodes with and without an update show that the protocol does not repair it. */
const maxMessagesInVain = 20;

interface Copies {
  /** By sender: the last value that it sent, and when. */
  readonly senders: Map<number, { value: ClockTime; at: Time; repeatedAt: Time }>;
  /** By receiver and value. */
  readonly receivers: Map<number, Map<ClockTime, { count: number; at: Time }>>;
}

/** The messages since a delivery was first found overdue. */
class Traffic {
  readonly since: Time;
  /** By node: when it last sent anything, and how many messages it has exchanged with each peer. */
  readonly lastSent = new Map<number, Time>();
  readonly exchanged = new Map<number, Map<number, number>>();
  readonly byKey = new Map<string, Copies>();

  constructor(since: Time) {
    this.since = since;
  }

  add(time: Time, from: number, to: number, message: TracedMessage, passes: boolean): void {
    this.lastSent.set(from, time);
    if (passes) {
      this.#count(from, to);
      this.#count(to, from);
    }
    for (let place = 0; place < message.infoCount; place++) {
      const record = message.versionAt(place);
      const { senders, receivers } = entryOf(this.byKey, record.key.text, () => ({
        senders: new Map(),
        receivers: new Map(),
      }));
      const sent = entryOf(senders, from, () => ({ value: record.time, at: time, repeatedAt: -Infinity }));
      if (sent.value === record.time && sent.at < time) sent.repeatedAt = time;
      [sent.value, sent.at] = [record.time, time];
      if (!passes) continue;
      const values = entryOf(receivers, to, () => new Map());
      values.set(record.time, { count: (values.get(record.time)?.count ?? 0) + 1, at: time });
    }
  }

  #count(node: number, peer: number): void {
    const peers = entryOf(this.exchanged, node, () => new Map());
    peers.set(peer, (peers.get(peer) ?? 0) + 1);
  }
}

/** `lastLateArrival`: when a delivery was last made after its deadline. */
export type Outlook = (moment: DrainMoment, lastLateArrival: Time, version: SpreadVersion) => ReadonlySet<number>;

/**
 * Tells from the run which nodes may still get an update that is overdue, since an estimated deadline knows nothing of
 * bottlenecks, backlogs or repairs. It looks at messages only from then on, so a run without losses pays nothing.
 */
export class Prospects implements Probe {
  readonly borrowsMessages = true;
  readonly #driver: Driver;
  readonly #pace: Pace;
  readonly #reach: Reach;
  readonly #nodes: readonly number[];
  readonly #watches: Traffic[] = [];
  readonly #cutSince = new Map<FaultEffect, Time>();
  #lastFault: Time = -Infinity;
  /** Exponential back-off can double an outage. */
  #backsOffUntil: Time = -Infinity;

  constructor(driver: Driver, pace: Pace, reach: Reach) {
    this.#driver = driver;
    this.#pace = pace;
    this.#reach = reach;
    this.#nodes = driver.scenario.cluster.nodes.map((_, index) => index + 1);
  }

  fault(time: Time, effect: FaultEffect, isActive: boolean): void {
    this.#lastFault = time;
    if (isActive && isCut(effect)) this.#cutSince.set(effect, time);
    const since = this.#cutSince.get(effect);
    if (!isActive && since !== undefined) this.#backsOffUntil = Math.max(this.#backsOffUntil, 2 * time - since);
  }

  messageSent(time: Time, node: number, message: TracedMessage, to: number): void {
    if (this.#watches.length === 0) return;
    for (const traffic of this.#watches) traffic.add(time, node, to, message, this.#reach.passes(node, to));
  }

  isWaiting(): boolean {
    return false;
  }

  /** Each probe takes its own, so that what it finds does not depend on when others began to watch. */
  outlook(): Outlook {
    let traffic: Traffic | undefined;
    const watch = (time: Time): Traffic => {
      traffic ??= new Traffic(time);
      if (!this.#watches.includes(traffic)) this.#watches.push(traffic);
      return traffic;
    };
    return (moment, lastLateArrival, version) =>
      this.#pace.deadlines.isStrict ? new Set() : this.#hopefulNodes(moment, lastLateArrival, version, watch);
  }

  #hopefulNodes(
    { time, faultsOverSince, obstacle }: DrainMoment,
    lastLateArrival: Time,
    version: SpreadVersion,
    watch: (time: Time) => Traffic,
  ): Set<number> {
    const reach = this.#reach;
    const holders = this.#nodes.filter((node) => hasVersion(node, version));
    const { nodes } = this.#driver.scenario.cluster;
    const cluster = nodes[version.origin - 1]?.cluster;
    const lacking = this.#nodes.filter((node) => !hasVersion(node, version) && nodes[node - 1]?.cluster === cluster);
    const reachable = reach.downstream(holders, lacking);
    // The fault that is in the way may be one that has yet to end.
    const mayHeal = faultsOverSince === null && obstacle === null && holders.length > 0;
    const isReachable = new Set(reachable);
    const heldUp = mayHeal ? lacking.filter((node) => !isReachable.has(node)) : [];
    const from = time - this.#patience(holders.length);
    if (time <= this.#lastFault + this.#recovery() || lastLateArrival >= from)
      return new Set([...heldUp, ...reachable]);
    // Packet loss breaks connections that come back by themselves.
    const tied =
      this.#driver.hasOverlay && isLossy(this.#driver.scenario.network) ? reachable : reach.tiedTo(holders, reachable);
    if (tied.length === 0) return new Set(heldUp);
    const traffic = watch(time);
    if (traffic.since > from || (reach.hasStreams() && time <= this.#backsOffUntil + this.#pace.deadlines.delivery))
      return new Set([...heldUp, ...tied]);
    const sources = this.#sources(traffic, version, { holders, lacking: tied, from, isLast: obstacle !== null });
    return new Set([...heldUp, ...reach.downstream(sources, tied)]);
  }

  /** The holders whose messages since `from` may yet bring the version to the nodes that lack it. */
  #sources(
    { byKey, lastSent, exchanged }: Traffic,
    version: SpreadVersion,
    { holders, lacking, from, isLast }: { holders: number[]; lacking: number[]; from: Time; isLast: boolean },
  ): number[] {
    const copies = byKey.get(version.key);
    const inVain = { copies: 0, lastCopy: -Infinity, messages: 0 };
    for (const node of lacking) {
      for (const [value, { count, at }] of copies?.receivers.get(node) ?? []) {
        if (value < version.valueTime) continue;
        inVain.copies += count;
        inVain.lastCopy = Math.max(inVain.lastCopy, at);
      }
      for (const [peer, count] of exchanged.get(node) ?? []) if (hasVersion(peer, version)) inVain.messages += count;
    }
    if (inVain.copies >= maxCopiesInVain) return [];
    // Nodes with lasting connections leave nothing to chance: they send an update to each peer that lacks it.
    if (this.#driver.hasOverlay) return inVain.lastCopy >= from && !isLast ? holders : [];
    // At last only retries count: what is passed on just once has taken the same ways for the whole wait.
    const senders = holders.filter(
      (node) => (copies?.senders.get(node)?.[isLast ? "repeatedAt" : "at"] ?? -Infinity) >= from,
    );
    // Anti-entropy sends no copy before a digest has crossed the bottleneck.
    const mayRepair = !isLast && this.#reach.keepsToOverlay() && inVain.messages < maxMessagesInVain;
    return mayRepair ? holders.filter((node) => (lastSent.get(node) ?? -Infinity) >= from) : senders;
  }

  /** How long nodes may need after a fault to find each other again, and to pass an update on. */
  #recovery(): Duration {
    const { join, delivery, detection } = this.#pace.deadlines;
    return join + (this.#driver.hasOverlay || this.#driver.scenario.cluster.descriptors ? detection : delivery);
  }

  /** How long it takes to see that no copies travel any more. It must fit into the wait several times. */
  #patience(holders: number): Duration {
    const { deadlines, timing, scenario } = this.#pace;
    // Of many holders, some have their turn early in each period; a few may need several turns to find a peer.
    const periods = timing.periodic.map(({ period }) => period * Math.min(3, 10 / holders));
    const wanted = this.#driver.hasOverlay ? deadlines.detection : Math.max(deadlines.delivery, ...periods);
    return Math.min(wanted, longestDrain(scenario.duration) / 4);
  }
}

function entryOf<Key, Value>(map: Map<Key, Value>, key: Key, make: () => NoInfer<Value>): Value {
  const value = map.get(key) ?? make();
  map.set(key, value);
  return value;
}
