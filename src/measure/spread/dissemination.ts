import { assertDefined } from "../../kernel/assert.ts";
import { Slabs } from "../../kernel/slabs.ts";
import type { Time } from "../../kernel/time.ts";
import type { Probe } from "../../simulation/trace.ts";
import type { ClockTime, TracedInfo, TracedKey } from "../../simulation/traced.ts";
import { ByKey } from "../by-key.ts";
import type { Conditions } from "../conditions.ts";
import type { Case } from "../explain/case.ts";
import type { DisseminationMeasurement } from "../measurements.ts";
import { everything, type Part } from "../part.ts";
import type { CompletedSpread } from "../spread-watch.ts";
import { Audience } from "./audience.ts";
import { type Closing, Deliveries } from "./deliveries.ts";
import { SpreadSamples } from "./samples.ts";
import {
  crosses,
  firstBlocked,
  type GroupSamples,
  isComplete,
  type SpreadVersion,
  type Threshold,
  thresholds,
} from "./version.ts";

/** What is known of a key. */
interface Followed {
  readonly key: TracedKey;
  /**
   * It becomes a sample only when the next one is published or the run ends, since nodes that start later are owed it
   * too.
   */
  latest: SpreadVersion | null;
  /** The version whose value is the newest, which wrong clocks can make another than the latest. */
  newest: SpreadVersion | null;
  /** The versions that have not reached their whole audience. */
  readonly open: SpreadVersion[];
  /** The time of the value of each open version, in one array since each arrival searches them. */
  readonly valueTimes: ClockTime[];
  /** By node id, from `heldAt` on: the index of the version it holds. */
  readonly held: Int32Array;
  readonly heldAt: number;
  readonly group: GroupSamples;
}

export interface DisseminationOptions extends Pick<Conditions, "clusters" | "bound" | "deadlines" | "closing"> {
  readonly part?: Part;
  /** Called when a version, of the window or not, has reached every node. */
  readonly onSpread?: (time: Time, spread: CompletedSpread) => void;
  /**
   * Called when a version of the window has reached so many nodes by an arrival, and by `samples` for each that is
   * censored there.
   */
  readonly onReached?: (threshold: Threshold, found: Case) => void;
}

/**
 * How fast published versions spread, from arrivals alone: each is looked at once, and a key's open versions are few.
 * When limited to part of a run, it follows the versions of that part's keys published in its window, among its nodes,
 * and counts the hops of arrivals in that window.
 */
export class DisseminationProbe implements Probe {
  readonly #options: DisseminationOptions;
  readonly #part: Part;
  readonly #keys = new ByKey<Followed>();
  readonly #openKeys = new Set<Followed>();
  readonly #slabs = new Slabs<Int32Array>(Int32Array);
  readonly #samples = new SpreadSamples();
  readonly #audience: Audience;
  readonly #deliveries: Deliveries;
  readonly #hops: number[] = [];
  #endTime: Time = 0;
  #isFinished = false;

  constructor(options: DisseminationOptions) {
    this.#options = options;
    this.#part = options.part ?? everything;
    this.#audience = new Audience(options.clusters, this.#part.hasNode);
    this.#deliveries = new Deliveries(options.deadlines, this.#audience, options.bound);
  }

  nodeUp(time: Time, node: number): void {
    this.#audience.nodeUp(time, node);
  }

  nodeDown(time: Time, node: number): void {
    const closing = this.#options.closing(time, false);
    for (const key of this.#openKeys) {
      for (const version of key.open) {
        if (version.origin === node) version.originDownAt = Math.min(version.originDownAt, time);
        if (!this.#audience.awaits(node, version)) continue;
        version.audience--;
        if ((key.held[key.heldAt + node] ?? 0) >= version.index) version.reached--;
        else this.#giveUp(node, version, closing);
        this.#cross(time, version);
      }
      this.#close(key);
    }
    for (const key of this.#keys.values()) {
      this.#closeLate(key, [node], closing);
      key.held[key.heldAt + node] = 0;
    }
    this.#audience.nodeDown(node);
  }

  stored(time: Time, node: number, info: TracedInfo): void {
    const part = this.#part;
    if (part !== everything && !part.hasKey(info.key)) return;
    const key = this.#keys.get(info.keyIndex) ?? this.#follow(info);
    if (info.nodeId === node && info.peerId === 0) this.#publish(time, node, info, key);
    if (part.hasNode(node)) this.#arrive(time, node, info, key);
  }

  ended(time: Time): void {
    this.#endTime = time;
  }

  /** hops[h]: the arrivals over h hops. */
  hops(): number[] {
    return [...this.#hops];
  }

  /** The collected samples. Call this after the run. */
  samples(): SpreadSamples {
    if (this.#isFinished) return this.#samples;
    this.#isFinished = true;
    const closing = this.#options.closing(this.#endTime, true);
    const nodes = this.#options.clusters.map((_, index) => index + 1);
    for (const key of this.#keys.values()) {
      const { latest, open, held, heldAt } = key;
      this.#closeLate(key, nodes, closing);
      for (const version of open) {
        for (const node of nodes) {
          if ((held[heldAt + node] ?? 0) < version.index && this.#audience.awaits(node, version))
            this.#deliveries.close(node, version, closing);
        }
        this.#finish(version);
      }
      if (latest !== null && isComplete(latest)) this.#finish(latest);
    }
    return this.#samples;
  }

  /** The dissemination statistics. Call this after the run. */
  measurement(): DisseminationMeasurement {
    return this.samples().measurement(this.#deliveries.account());
  }

  /** A node that started after a publication is owed a key's latest version, if that is unexpired and still held. */
  #closeLate({ latest, held, heldAt }: Followed, nodes: readonly number[], closing: Closing): void {
    if (latest === null || latest.starts === this.#audience.starts) return;
    if (latest.isOutranked || latest.expiry <= closing.time) return;
    const holdings = held.subarray(heldAt, heldAt + this.#options.clusters.length + 1);
    if (!this.#audience.hasRunSince(latest.origin, latest) && !holdings.includes(latest.index)) return;
    for (const node of nodes) {
      if (this.#audience.isLateFor(node, latest))
        this.#deliveries.closeLate(node, latest, holdings[node] === latest.index, closing);
    }
  }

  #follow(info: TracedInfo): Followed {
    const { key } = info.record;
    const heldAt = this.#slabs.take(this.#options.clusters.length + 1);
    const held = this.#slabs.current;
    const group = this.#samples.groupOf(info);
    const followed = { key, latest: null, newest: null, open: [], valueTimes: [], held, heldAt, group };
    this.#keys.set(key, followed);
    return followed;
  }

  #publish(time: Time, origin: number, info: TracedInfo, key: Followed): void {
    const { latest, newest } = key;
    if (latest !== null && isComplete(latest)) this.#finish(latest);
    const valueTime = info.record.time;
    const isNewest = newest === null || valueTime > newest.valueTime;
    const version: SpreadVersion = {
      index: (latest?.index ?? 0) + 1,
      key: key.key.text,
      origin,
      originUpSince: this.#audience.upSince(origin),
      originDownAt: Number.POSITIVE_INFINITY,
      publishedAt: time,
      starts: this.#audience.starts,
      valueTime,
      // A stamp that is no number lies beyond all virtual time.
      expiry: Number(info.ttlStamp),
      isOutranked: !isNewest && newest.origin !== origin,
      length: info.entryLength,
      group: this.#isInWindow(time) ? key.group : null,
      audience: this.#audience.sizeFor(origin),
      reached: 0,
      exact: 0,
      times: [],
      wasAwaited: false,
      reachedLateNode: false,
      bound: 0,
      lateNodes: 0,
      isMissed: false,
      shortfall: null,
    };
    this.#deliveries.owe(version, version.audience - Number(this.#part.hasNode(origin)));
    if (version.group !== null) version.group.published++;
    if (isNewest) key.newest = version;
    key.latest = version;
    if (this.#cross(time, version)) return;
    key.open.push(version);
    key.valueTimes.push(valueTime);
    this.#openKeys.add(key);
  }

  #arrive(time: Time, node: number, info: TracedInfo, key: Followed): void {
    const { open, latest } = key;
    const place = placeOf(key.valueTimes, info.record.time);
    const before = key.held[key.heldAt + node] ?? 0;
    if (place < 0) {
      // A closed version can only come again to a node that started later.
      if (latest === null || !isComplete(latest) || info.record.time < latest.valueTime) return;
      key.held[key.heldAt + node] = latest.index;
      if (node !== latest.origin) latest.reachedLateNode = true;
      return;
    }
    const arrived = assertDefined(open[place]);
    if (arrived.index <= before) return;
    key.held[key.heldAt + node] = arrived.index;
    let isDone = false;
    for (let at = placeAfter(open, before, place); at <= place; at++) {
      const version = assertDefined(open[at]);
      if (!this.#audience.awaits(node, version)) continue;
      const crossed = version.times.length;
      this.#reach(time, node, version, version === arrived, info);
      if (this.#cross(time, version)) isDone = true;
      if (this.#options.onReached !== undefined) this.#tell(time, node, key, { version, arrived, crossed });
    }
    const hops = this.#hops;
    while (hops.length <= info.hops) hops.push(0);
    if (info.hops > 0 && this.#isInWindow(time)) hops[info.hops] = (hops[info.hops] ?? 0) + 1;
    if (isDone) this.#close(key);
  }

  /**
   * `info` has the value time of the version (`isExact`) or a newer one; a peer has sent it, or the node has published
   * it.
   */
  #reach(time: Time, node: number, version: SpreadVersion, isExact: boolean, info: TracedInfo): void {
    const { origin, publishedAt } = version;
    const writer = info.nodeId;
    version.reached++;
    if (isExact) version.exact++;
    if (node !== origin) {
      version.wasAwaited = true;
      this.#deliveries.arrived(time, node, version);
    }
    const own = this.#options.bound(origin, node);
    // The value of a nearer node can be there sooner than this one could.
    const least = writer === origin ? own : Math.min(own, this.#options.bound(writer, node));
    if (least > version.bound) version.bound = least;
    if (info.hops === 0 || version.group === null) return;
    this.#samples.arrivals.add(time - publishedAt);
    if (isExact && writer === origin && time < this.#part.to) this.#samples.deliveredBytes += version.length;
  }

  /** The node goes down without the version, which has taken this long at least. */
  #giveUp(node: number, version: SpreadVersion, closing: Closing): void {
    this.#deliveries.close(node, version, closing);
    if (version.isOutranked) return;
    const waited = closing.time - version.publishedAt;
    if (waited > 0) version.wasAwaited = true;
    const least = this.#options.bound(version.origin, node);
    if (least <= waited && least > version.bound) version.bound = least;
  }

  /** Notes the thresholds that the version has crossed; true when it is complete. */
  #cross(time: Time, version: SpreadVersion): boolean {
    const { times, publishedAt } = version;
    const took = time - publishedAt;
    while (times.length < thresholds.length && crosses(version.reached, version.audience, times.length))
      times.push(took);
    if (times.length < thresholds.length) return false;
    if (version.wasAwaited && version.shortfall === null) this.#options.onSpread?.(time, { publishedAt, took });
    return true;
  }

  #close(key: Followed): void {
    for (let place = key.open.length - 1; place >= 0; place--) {
      const version = assertDefined(key.open[place]);
      if (!isComplete(version)) continue;
      if (version !== key.latest) this.#finish(version);
      key.open.splice(place, 1);
      key.valueTimes.splice(place, 1);
    }
    if (key.open.length === 0) this.#openKeys.delete(key);
  }

  /** `crossed`: how many thresholds the version had crossed before this arrival. */
  #tell(
    time: Time,
    node: number,
    key: Followed,
    event: { version: SpreadVersion; arrived: SpreadVersion; crossed: number },
  ): void {
    const { version, arrived, crossed } = event;
    if (version.group === null) return;
    const { publishedAt } = version;
    const newerFrom = version === arrived ? null : arrived.publishedAt;
    const what = { type: "arrival", key: key.key.text, publishedAt, newerFrom, node, subject: null } as const;
    for (const threshold of thresholds.slice(crossed, version.times.length)) {
      this.#options.onReached?.(threshold, { time, took: time - publishedAt, what });
    }
  }

  #finish(version: SpreadVersion): void {
    this.#samples.add(version);
    if (version.shortfall === null) return;
    const { key, publishedAt } = version;
    const { age, node } = version.shortfall;
    const what = { type: "arrival", key, publishedAt, newerFrom: null, node, isLacking: true, subject: null } as const;
    for (const threshold of thresholds.slice(firstBlocked(version))) {
      this.#options.onReached?.(threshold, { time: this.#endTime, took: age, what });
    }
  }

  #isInWindow(time: Time): boolean {
    return time >= this.#part.from && time < this.#part.to;
  }
}

// The open versions are ascending by index, and nearly always one of the newest arrives.

/**
 * Where the version with this value is; -1 when it is not open. Of several that were published at the same moment it is
 * the first.
 */
function placeOf(valueTimes: readonly ClockTime[], valueTime: ClockTime): number {
  let place = valueTimes.length - 1;
  while (place >= 0 && valueTimes[place] !== valueTime) place--;
  while (place > 0 && valueTimes[place - 1] === valueTime) place--;
  return place;
}

/** Where those begin that come after version `index`, at or before `place`. */
function placeAfter(open: readonly SpreadVersion[], index: number, place: number): number {
  let first = place;
  while (first > 0 && assertDefined(open[first]).index > index + 1 && assertDefined(open[first - 1]).index > index)
    first--;
  return first;
}
