import { sumBy } from "../../kernel/sum.ts";
import { microsecond, type Time } from "../../kernel/time.ts";
import type { ClockTime, TracedInfo, TracedKey } from "../../simulation/traced.ts";

interface RecordedKey {
  readonly text: string;
  /** The key's position among the keys of its prefix, from 0. */
  readonly index: number;
  /** Whether this is the first measured key of its prefix. */
  readonly isFeatured: boolean;
  /** The number of versions published so far. */
  versions: number;
  /** The newest version's timestamp, kept apart because that version is nearly always the one that arrives. */
  newestTime: ClockTime | null;
  newest: number;
  /** The recorded versions before the newest, by timestamp. A fault may hold back any of them. */
  older?: Map<ClockTime | null, number>;
  /** The nodes that got the newest version, or a later one, after the end of the run. */
  lateHolders?: Set<number>;
}

/** The version number that stands for a version that is not recorded. */
const notRecorded = -1;

interface RecordedVersion {
  readonly key: RecordedKey;
  /** The version's position among the versions of its key, from 0. */
  readonly index: number;
  /** Whether thinning must keep this version. */
  readonly isPinned: boolean;
  readonly origin: number;
  readonly publishedAt: Time;
  /** The time from publication to expiry plus 1, or 0 if the version never expires. */
  readonly ttl: number;
}

/** The keys and versions that the page shows first, and that thinning must therefore spare. */
interface Featured {
  readonly isMeasured: (key: string) => boolean;
  readonly prefixOf: (key: string) => string;
  /** How many versions to spare, of the first measured key of each prefix. */
  readonly versions: number;
  /** How many prefixes keep their first key. */
  readonly prefixes: number;
}

/**
 * Records which node received which version of a key, from whom and when. Above `maxArrivals` it drops every other
 * version of each key or, if that frees too little, every other key of each prefix.
 */
export class ArrivalLog {
  readonly #maxArrivals: number;
  /** The recorded keys, by `TracedKey.index`. */
  readonly #keys: (RecordedKey | undefined)[] = [];
  readonly #keysOfPrefix = new Map<string | null, number>();
  readonly #featured: Featured;
  readonly #featuredPrefixes = new Set<string>();
  #pinned = 0;
  #versionStride = 1;
  #keyStride = 1;
  #versions: RecordedVersion[] = [];
  // These columns have a row for each arrival. They are preallocated, since every stored info is written here.
  #arrivals = 0;
  readonly #version: Int32Array;
  readonly #node: Int32Array;
  readonly #from: Int32Array;
  readonly #time: Float64Array;

  constructor(maxArrivals: number, featured: Featured) {
    this.#featured = featured;
    this.#maxArrivals = maxArrivals;
    this.#version = new Int32Array(maxArrivals + 1);
    this.#node = new Int32Array(maxArrivals + 1);
    this.#from = new Int32Array(maxArrivals + 1);
    this.#time = new Float64Array(maxArrivals + 1);
  }

  stored(time: Time, node: number, info: TracedInfo): void {
    // Restarts can fill the log with versions that thinning must keep.
    if (this.#arrivals > this.#maxArrivals) return;
    const { record, peerId } = info;
    const key = this.#keys[info.keyIndex] ?? this.#addKey(record.key);
    const valueTime = record.time;
    let version = key.newest;
    if (peerId === 0 && record.nodeId === node) version = this.#publish(time, node, info, key);
    else if (valueTime !== key.newestTime) version = olderVersion(key, valueTime);
    this.#add(version, time, node, peerId);
  }

  /** Records a late arrival. A version published after the end counts as the last one before it, which it replaces. */
  storedAfterEnd(time: Time, node: number, { keyIndex, record, peerId }: TracedInfo): void {
    const key = this.#keys[keyIndex];
    if (key === undefined || key.newestTime === null || this.#arrivals > this.#maxArrivals) return;
    const isNewest = record.time >= key.newestTime;
    const version = isNewest ? key.newest : olderVersion(key, record.time);
    if (version === notRecorded || key.lateHolders?.has(node) || !this.#featured.isMeasured(key.text)) return;
    if (isNewest) key.lateHolders = (key.lateHolders ?? new Set<number>()).add(node);
    this.#add(version, time, node, peerId);
  }

  #add(version: number, time: Time, node: number, peerId: number): void {
    if (version === notRecorded) return;
    const row = this.#arrivals++;
    this.#version[row] = version;
    this.#node[row] = node;
    this.#from[row] = peerId;
    this.#time[row] = time;
    if (this.#arrivals > this.#maxArrivals) this.#thin();
  }

  get thinned(): { versions: number; keys: number } {
    return { versions: this.#versionStride, keys: this.#keyStride };
  }

  columns() {
    // Versions that were published since the last thinning were recorded by the same strides, so all rows stay.
    const versions = this.#versions;
    const counts = this.#countArrivals();
    const places = new Int32Array(versions.length);
    for (let version = 1; version < versions.length; version++)
      places[version] = (places[version - 1] ?? 0) + (counts[version - 1] ?? 0);
    // A counting sort orders the arrivals by version, and by time within each version.
    const arrivalNode = new Int32Array(this.#arrivals);
    const arrivalFrom = new Int32Array(this.#arrivals);
    const arrivalDelayUs = new Float64Array(this.#arrivals);
    for (let row = 0; row < this.#arrivals; row++) {
      const version = this.#version[row] ?? 0;
      const place = places[version] ?? 0;
      places[version] = place + 1;
      arrivalNode[place] = this.#node[row] ?? 0;
      arrivalFrom[place] = this.#from[row] ?? 0;
      const delay = (this.#time[row] ?? 0) - (versions[version]?.publishedAt ?? 0);
      arrivalDelayUs[place] = Math.round(delay / microsecond);
    }
    const keys = [...new Set(versions.map(({ key }) => key))];
    const keyIndex = new Map(keys.map((key, index) => [key, index]));
    return {
      keys: keys.map(({ text }) => text),
      versionKey: versions.map(({ key }) => keyIndex.get(key) ?? 0),
      versionOrigin: versions.map(({ origin }) => origin),
      versionTime: versions.map(({ publishedAt }) => publishedAt),
      versionTtl: versions.map(({ ttl }) => ttl),
      versionArrivals: counts,
      arrivalNode,
      arrivalFrom,
      arrivalDelayUs,
    };
  }

  #addKey(key: TracedKey): RecordedKey {
    const prefix = this.#featured.prefixOf(key.text);
    const isFeatured = !this.#featuredPrefixes.has(prefix) && this.#featured.isMeasured(key.text);
    if (isFeatured) this.#featuredPrefixes.add(prefix);
    // Thinning never drops the first key of a prefix, so any further prefixes are counted as one.
    const counted = this.#keysOfPrefix.has(prefix) || this.#keysOfPrefix.size < this.#featured.prefixes ? prefix : null;
    const index = this.#keysOfPrefix.get(counted) ?? 0;
    this.#keysOfPrefix.set(counted, index + 1);
    const recorded = { text: key.text, index, isFeatured, versions: 0, newestTime: null, newest: notRecorded };
    this.#keys[key.index] = recorded;
    return recorded;
  }

  #publish(time: Time, origin: number, info: TracedInfo, key: RecordedKey): number {
    const index = key.versions++;
    const expiry = Number(info.ttlStamp);
    const ttl = Number.isFinite(expiry) && expiry < maxTime ? Math.max(0, Math.round(expiry - time)) + 1 : 0;
    const isPinned = key.isFeatured && this.#pinned++ < this.#featured.versions;
    const version = { key, index, isPinned, origin, publishedAt: time, ttl };
    if (key.newest !== notRecorded) key.older = (key.older ?? new Map()).set(key.newestTime, key.newest);
    key.newestTime = info.record.time;
    key.newest = this.#keeps(version) ? this.#versions.push(version) - 1 : notRecorded;
    return key.newest;
  }

  #keeps(
    { index, key, isPinned }: RecordedVersion,
    versionStride = this.#versionStride,
    keyStride = this.#keyStride,
  ): boolean {
    return isPinned || (index % versionStride === 0 && key.index % keyStride === 0);
  }

  /** The number of arrivals of each version. */
  #countArrivals(): Int32Array {
    const counts = new Int32Array(this.#versions.length);
    for (let row = 0; row < this.#arrivals; row++) {
      const version = this.#version[row] ?? 0;
      counts[version] = (counts[version] ?? 0) + 1;
    }
    return counts;
  }

  #thin(): void {
    const counts = this.#countArrivals();
    const keptBy = (versionStride: number, keyStride: number): number =>
      sumBy(this.#versions, (version, number) =>
        this.#keeps(version, versionStride, keyStride) ? (counts[number] ?? 0) : 0,
      );
    const withFewerVersions = keptBy(2 * this.#versionStride, this.#keyStride);
    const withFewerKeys = keptBy(this.#versionStride, 2 * this.#keyStride);
    // Versions of one key are more alike than keys are: they go first, as long as that helps.
    if (withFewerVersions <= 0.75 * this.#maxArrivals || withFewerVersions <= withFewerKeys) this.#versionStride *= 2;
    else this.#keyStride *= 2;
    this.#dropVersions();
  }

  /** Drops versions that the strides no longer keep, with their arrivals, and renumbers the rest. */
  #dropVersions(): void {
    const numbers = new Int32Array(this.#versions.length).fill(notRecorded);
    let left = 0;
    for (const [number, version] of this.#versions.entries()) if (this.#keeps(version)) numbers[number] = left++;
    this.#versions = this.#versions.filter((_, number) => numbers[number] !== notRecorded);
    const renumbered = (version: number) => numbers[version] ?? notRecorded;
    let length = 0;
    for (let row = 0; row < this.#arrivals; row++) {
      const version = renumbered(this.#version[row] ?? 0);
      if (version === notRecorded) continue;
      for (const log of [this.#node, this.#from, this.#time]) log[length] = log[row] ?? 0;
      this.#version[length++] = version;
    }
    this.#arrivals = length;
    for (const key of this.#keys) {
      if (key === undefined) continue;
      key.newest = renumbered(key.newest);
      for (const [valueTime, version] of key.older ?? [])
        if (renumbered(version) === notRecorded) key.older?.delete(valueTime);
        else key.older?.set(valueTime, renumbered(version));
    }
  }
}

/** An expiry after this time counts as none. */
const maxTime = 4e15;

function olderVersion({ older }: RecordedKey, valueTime: ClockTime): number {
  return older?.get(valueTime) ?? notRecorded;
}
