import { assertDefined, InvariantError } from "../../kernel/assert.ts";
import { Slabs } from "../../kernel/slabs.ts";
import type { Duration, Time } from "../../kernel/time.ts";
import type { Probe } from "../../simulation/trace.ts";
import type { ClockTime, TracedInfo } from "../../simulation/traced.ts";
import { everything, type Part } from "../metrics/part.ts";
import { Histogram } from "../stats/histogram.ts";
import type { Summary } from "../stats/statistics.ts";
import { followLiveness } from "../world/liveness.ts";
import { ByKey } from "./key-group.ts";

interface Held {
  /** The stamps and times of the key's latest publications, oldest first. */
  readonly stamps: ClockTime[];
  readonly times: Time[];
  /** When the latest publication expires. After that, no node is expected to hold the key. */
  expiry: Time;
  /** The start of the current span in which the key has always had an unexpired publication. */
  since: Time;
  /** The clusters whose nodes publish the key, and are therefore expected to hold it. */
  clusters: readonly number[];
  /** Versions that some node holds, or held until they expired. */
  readonly versions: HeldVersions;
  /** The serial of the last version that each node has held, or 0 for none, at index `at` + node id. */
  readonly byNode: Int32Array;
  readonly at: number;
}

/** The mean age of all infos held by live nodes at one moment. */
export interface MeanAge {
  readonly time: Time;
  readonly mean: Duration;
}

/**
 * The age of the infos that nodes hold, at the end of each bin: the time since the last version that a node got was
 * published. A node whose version has expired while others are published, as behind a partition, still counts from that
 * one. A node without the key counts from the first publication or its own start, whichever is later, but is never
 * fresher than a node with the latest version.
 *
 * `measurement` covers the samples within the times of `part`, and `series` those of the whole run.
 *
 * Sampling iterates over versions, not nodes, since only a few versions of a key are held at any time.
 */
export function ageProbe(options: {
  /** The cluster of each node, by its id - 1. */
  clusters: readonly number[];
  bin: Duration;
  part?: Part;
}): Probe & { measurement(): Summary<Duration>; series(): readonly MeanAge[] } {
  const { clusters, bin, part = everything } = options;
  /** When each node last came up, by node id; NaN while it is down. */
  const upSince = new Float64Array(clusters.length + 1).fill(Number.NaN);
  let live = 0;
  const keys = new ByKey<Held>();
  const ages = new Histogram();
  const slabs = new Slabs<Int32Array>(Int32Array);
  const selectsKeys = part.hasKey !== everything.hasKey;
  let next: Time = bin;

  const series: MeanAge[] = [];

  const sample = () => {
    let sum = 0;
    let count = 0;
    const isInPart = next >= part.from && next < part.to;
    const add = (since: Time, holders: number) => {
      if (isInPart) ages.add(next - since, holders);
      sum += (next - since) * holders;
      count += holders;
    };
    for (const held of keys.values()) {
      if (held.expiry <= next) continue;
      const { byNode, at, versions, since, clusters: publishing } = held;
      let holding = 0;
      for (let place = 0; place < versions.size; place++) {
        const holders = versions.holdersOf(place);
        add(Math.max(versions.publicationOf(place), since), holders);
        holding += holders;
      }
      if (holding >= live) continue;
      // Some nodes should hold the key and never got it.
      const latest = assertDefined(held.times.at(-1));
      for (let node = 1; node < upSince.length; node++) {
        const start = assertDefined(upSince[node]);
        if (byNode[at + node] !== 0 || Number.isNaN(start) || !publishing.includes(assertDefined(clusters[node - 1])))
          continue;
        add(Math.min(Math.max(since, start), latest), 1);
      }
    }
    if (count > 0) series.push({ time: next, mean: sum / count });
  };
  /** Samples each bin that has ended since the last event. Nothing has changed since, so the samples are exact. */
  const catchUp = (time: Time) => {
    for (; next <= time; next += bin) sample();
  };
  const release = (held: Held, node: number) => {
    const holds = held.byNode[held.at + node] ?? 0;
    if (holds === 0) return;
    held.byNode[held.at + node] = 0;
    held.versions.release(holds);
  };
  const hold = (held: Held, node: number, info: TracedInfo) => {
    const { time } = info.record;
    release(held, node);
    held.byNode[held.at + node] = held.versions.hold(time) ?? held.versions.add(time, publicationOf(held, time));
  };

  const publish = (held: Held, time: Time, node: number, info: TracedInfo) => {
    held.stamps.push(info.record.time);
    held.times.push(time);
    if (held.times.length === 2 * maxPublications) {
      held.stamps.splice(0, maxPublications);
      held.times.splice(0, maxPublications);
    }
    if (held.expiry <= time) held.since = time;
    // A stamp that is no number lies beyond all virtual time.
    held.expiry = Number(info.ttlStamp);
    const cluster = assertDefined(clusters[node - 1]);
    if (!held.clusters.includes(cluster)) held.clusters = held.clusters.concat(cluster);
  };

  /** The versions that each node held when it went down, kept until it loses its memory. */
  const kept = new Map<number, (readonly [Held, valueTime: ClockTime, publishedAt: Time])[]>();
  const setAside = (node: number) => {
    const own = [...keys.values()].filter(({ byNode, at }) => byNode[at + node] !== 0);
    kept.set(
      node,
      own.map((held) => [held, ...held.versions.timesOf(held.byNode[held.at + node] ?? 0)]),
    );
    for (const held of own) release(held, node);
  };
  const restore = (node: number) => {
    for (const [{ byNode, at, versions }, valueTime, publishedAt] of kept.get(node) ?? [])
      byNode[at + node] ||= versions.hold(valueTime) ?? versions.add(valueTime, publishedAt);
    kept.delete(node);
  };
  const liveChanged = (time: Time, node: number, isLive: boolean) => {
    catchUp(time);
    if (!part.hasNode(node)) return;
    live += isLive ? 1 : -1;
    upSince[node] = isLive ? time : Number.NaN;
    if (isLive) restore(node);
    else setAside(node);
  };

  return {
    ...followLiveness(liveChanged, (_, node) => kept.delete(node)),
    stored(time, node, info) {
      if (selectsKeys && !part.hasKey(info.key)) return;
      catchUp(time);
      let held = keys.get(info.keyIndex);
      if (held === undefined) {
        const at = slabs.take(clusters.length + 1);
        const versions = new HeldVersions();
        held = { stamps: [], times: [], expiry: 0, since: time, clusters: [], versions, byNode: slabs.current, at };
        keys.set(info.record.key, held);
      }
      if (info.peerId === 0) publish(held, time, node, info);
      if (part.hasNode(node)) hold(held, node, info);
    },
    ended: catchUp,
    measurement: () => ages.summary(),
    series: () => series,
  };
}

/**
 * The number of a key's publications that are always remembered. If an older version reaches a node while no other node
 * holds it, its age counts from the oldest publication remembered.
 */
const maxPublications = 1024;

function publicationOf({ stamps, times }: Held, stamp: ClockTime): Time {
  return assertDefined(times[Math.max(0, stamps.lastIndexOf(stamp))]);
}

const serialAt = 0;
const valueTimeAt = 1;
const publicationAt = 2;
const holdersAt = 3;
const width = 4;

/**
 * The versions of one key that some node holds, in the order in which they were added. Each info that is stored
 * searches them twice, so they are records in one array:
 *
 *     | offset | meaning                                | unit  |
 *     | 0      | serial: counts the versions from 1     |       |
 *     | 1      | time of the value, which identifies it | stamp |
 *     | 2      | when it was published                  | ns    |
 *     | 3      | how many hold it                       | nodes |
 */
export class HeldVersions {
  readonly #cells: ClockTime[] = [];
  #serial = 0;

  get size(): number {
    return this.#cells.length / width;
  }

  publicationOf(place: number): Time {
    return Number(this.#cells[place * width + publicationAt]);
  }

  holdersOf(place: number): number {
    return Number(this.#cells[place * width + holdersAt]);
  }

  /** Adds a version with one holder, and returns its serial. */
  add(valueTime: ClockTime, publishedAt: Time): number {
    this.#cells.push(++this.#serial, valueTime, publishedAt, 1);
    return this.#serial;
  }

  /** Counts one more holder, and returns the version's serial, or null if no node held that version. */
  hold(valueTime: ClockTime): number | null {
    const place = this.#find(valueTimeAt, valueTime);
    if (place < 0) return null;
    this.#cells[place * width + holdersAt] = this.holdersOf(place) + 1;
    return Number(this.#cells[place * width + serialAt]);
  }

  /** The arguments with which `add` would restore a version. */
  timesOf(serial: number): [valueTime: ClockTime, publishedAt: Time] {
    const place = this.#find(serialAt, serial);
    return [assertDefined(this.#cells[place * width + valueTimeAt]), this.publicationOf(place)];
  }

  /** Counts one holder less, and forgets a version with its last one. */
  release(serial: number): void {
    const place = this.#find(serialAt, serial);
    if (place < 0) throw new InvariantError(`nobody holds version ${serial}`);
    const holders = this.holdersOf(place) - 1;
    if (holders === 0) this.#cells.splice(place * width, width);
    else this.#cells[place * width + holdersAt] = holders;
  }

  /** Returns the place of the version with this value in the field, or -1 if there is none. */
  #find(field: number, value: ClockTime): number {
    let place = this.size - 1;
    while (place >= 0 && this.#cells[place * width + field] !== value) place--;
    return place;
  }
}
