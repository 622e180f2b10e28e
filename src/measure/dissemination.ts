import type { Info } from "../gossip/info.ts";
import type { Key } from "../gossip/keys.ts";
import type { Stamp } from "../gossip/stamp.ts";
import { present } from "../kernel/assert.ts";
import { Slabs } from "../kernel/slabs.ts";
import type { Duration, Time } from "../kernel/time.ts";
import type { Probe } from "../simulation/trace.ts";
import { ByKey } from "./by-key.ts";
import type { Case } from "./explain/case.ts";
import { Histogram } from "./histogram.ts";
import { KeyGroups } from "./key-group.ts";
import type { BoundMeasurement, DisseminationMeasurement } from "./measurements.ts";
import { everything, type Part } from "./part.ts";
import { Sample } from "./sample.ts";
import type { CompletedSpread } from "./spread-watch.ts";

/** The lower bound of dissemination times, asked for at each publication. */
export interface Bounds {
  nodeUp(node: number): void;
  nodeDown(node: number): void;
  /** Longest of the shortest one-way paths from this node to the live ones. */
  farthest(origin: number): Duration;
}

/** One published value of a key, until all nodes that were live throughout have it or a newer one. */
interface Version {
  /** Position among the versions of its key, from 1. */
  readonly index: number;
  readonly publishedAt: Time;
  /** Null: it was published outside of the window, and is followed for the sake of others. */
  readonly group: Group | null;
  readonly bound: Duration;
  /** Nodes live since the publication; of those, how many have it or a newer one, and how many had this very one. */
  eligible: number;
  reached: number;
  exact: number;
  lastReached: Time;
  /** Next of `thresholds` to be crossed. */
  next: number;
}

/** What is known of a key. */
interface Followed {
  readonly key: Key;
  versions: number;
  readonly open: Version[];
  /** The time of the value of each open version, in one array since each arrival searches them. */
  readonly valueTimes: Stamp[];
  /** By node id, from `heldAt` on: the index of the version it holds. */
  readonly held: Int32Array;
  readonly heldAt: number;
  readonly group: Group;
}

/** Versions of the keys of one prefix: how many there were, and how long they took to reach half and 99 % of the nodes. */
interface Group {
  readonly key: string;
  published: number;
  readonly t50: Sample;
  readonly t99: Sample;
}

/** Nodes that a version has to reach, in thousandths. */
export const thresholds = [500, 900, 990, 999, 1000] as const;
export type Threshold = (typeof thresholds)[number];

/** Ratios of times: a millionth is finer than anybody needs. */
const stretchUnit = 1 / 1_048_576;

/**
 * How fast published versions spread, from arrivals alone: each is looked at once, and a key's open versions are few. Of a part of a run:
 * versions of its keys that were published in its window, among its nodes; hops are those of arrivals in its window.
 */
export function disseminationProbe(options: {
  nodes: number;
  bounds: Bounds;
  part?: Part;
  /** Called when a version has reached every node. */
  onSpread?: (time: Time, spread: CompletedSpread) => void;
  /** Called when a version has reached so many nodes by an arrival. */
  onReached?: (threshold: Threshold, found: Case) => void;
}): Probe & {
  measurement(): DisseminationMeasurement;
  hops(): number[];
  bound(bytes: number): BoundMeasurement;
} {
  const { nodes, bounds, part = everything, onSpread, onReached } = options;
  const isInWindow = (time: Time) => time >= part.from && time < part.to;
  const keys = new ByKey<Followed>();
  const groups = new KeyGroups<Group>((key) => ({ key, published: 0, t50: new Sample(), t99: new Sample() }));
  /** Over all versions, for each of `thresholds`. */
  const times = [new Sample(), new Sample(), new Sample(), new Sample(), new Sample()] as const;
  const slabs = new Slabs<Int32Array>(Int32Array);
  const openKeys = new Set<Followed>();
  /** By node id; Infinity while down. */
  const upSince = new Float64Array(nodes + 1).fill(Number.POSITIVE_INFINITY);
  const arrivals = new Histogram();
  const hops: number[] = [];
  const boundTimes = new Sample();
  const stretches = new Sample({ unit: stretchUnit });
  let live = 0;
  let complete = 0;
  let overtaken = 0;
  let boundBytes = 0;

  const follow = (info: Info): Followed => {
    const { key } = info.record;
    const heldAt = slabs.take(nodes + 1);
    const followed = {
      key,
      versions: 0,
      open: [],
      valueTimes: [],
      held: slabs.current,
      heldAt,
      group: groups.of(info),
    };
    keys.set(key, followed);
    return followed;
  };

  const publish = (time: Time, node: number, info: Info, key: Followed) => {
    const group = isInWindow(time) ? key.group : null;
    const bound = bounds.farthest(node);
    if (group !== null) {
      group.published++;
      boundTimes.add(bound);
      boundBytes += (live - 1) * info.relayed(node).entryLength;
    }
    key.open.push({
      index: ++key.versions,
      publishedAt: time,
      group,
      bound,
      eligible: live,
      reached: 0,
      exact: 0,
      lastReached: time,
      next: 0,
    });
    key.valueTimes.push(info.record.time);
    openKeys.add(key);
  };

  /** Notes the thresholds that the version has crossed; true when it is done. */
  const cross = (time: Time, version: Version): boolean => {
    const { eligible, publishedAt, lastReached, group, bound } = version;
    // Runs for each info that is stored: no iterator, no function.
    for (; version.next < thresholds.length; version.next++) {
      if (1000 * version.reached < (thresholds[version.next] ?? 0) * eligible) break;
      if (group === null) continue;
      const took = lastReached - publishedAt;
      times[version.next]?.add(took);
      if (version.next === 0) group.t50.add(took);
      else if (version.next === 2) group.t99.add(took);
    }
    if (version.next < thresholds.length) return false;
    if (group === null) return true;
    complete++;
    onSpread?.(time, { publishedAt, took: lastReached - publishedAt });
    if (version.exact < version.reached) overtaken++;
    if (bound > 0) stretches.add((lastReached - publishedAt) / bound);
    return true;
  };

  const close = (key: Followed) => {
    for (let place = key.open.length - 1; place >= 0; place--) {
      if (present(key.open[place]).next < thresholds.length) continue;
      key.open.splice(place, 1);
      key.valueTimes.splice(place, 1);
    }
    if (key.open.length === 0) openKeys.delete(key);
  };

  const arrive = (time: Time, node: number, info: Info, key: Followed) => {
    const { open } = key;
    const place = placeOf(key.valueTimes, info.record.time);
    const index = place < 0 ? 0 : present(open[place]).index;
    const before = key.held[key.heldAt + node] ?? 0;
    // A closed version can only come again to a node that was not waited for.
    if (index <= before) return;
    key.held[key.heldAt + node] = index;
    let done = false;
    for (let at = placeAfter(open, before, place); at <= place; at++) {
      const version = present(open[at]);
      if (version.publishedAt < (upSince[node] ?? 0)) continue;
      version.reached++;
      version.lastReached = time;
      if (version.index === index) version.exact++;
      if (info.hops > 0 && version.group !== null) arrivals.add(time - version.publishedAt);
      const { next, publishedAt } = version;
      if (cross(time, version)) done = true;
      if (onReached === undefined) continue;
      const newerFrom = at === place ? null : present(open[place]).publishedAt;
      const what = { type: "arrival", key: key.key.text, publishedAt, newerFrom, node, subject: null } as const;
      for (const threshold of thresholds.slice(next, version.next)) {
        onReached(threshold, { time, took: time - publishedAt, what });
      }
    }
    while (hops.length <= info.hops) hops.push(0);
    if (info.hops > 0 && isInWindow(time)) hops[info.hops] = (hops[info.hops] ?? 0) + 1;
    if (done) close(key);
  };

  return {
    nodeUp(time, node) {
      if (!part.hasNode(node)) return;
      live++;
      upSince[node] = time;
      for (const key of keys.values()) key.held[key.heldAt + node] = 0;
      bounds.nodeUp(node);
    },
    nodeDown(time, node) {
      if (!part.hasNode(node)) return;
      live--;
      bounds.nodeDown(node);
      for (const key of openKeys) {
        let done = false;
        for (const version of key.open) {
          if (version.publishedAt < (upSince[node] ?? 0)) continue;
          version.eligible--;
          if ((key.held[key.heldAt + node] ?? 0) >= version.index) version.reached--;
          if (version.eligible > 0 && cross(time, version)) done = true;
        }
        if (done) close(key);
      }
      upSince[node] = Number.POSITIVE_INFINITY;
    },
    stored(time, node, info) {
      if (part !== everything && !part.hasKey(info.key)) return;
      const key = keys.get(info.keyIndex) ?? follow(info);
      if (info.nodeId === node && info.peerId === 0) publish(time, node, info, key);
      if (part.hasNode(node)) arrive(time, node, info, key);
    },
    measurement() {
      const all = groups.all().sort((a, b) => (a.key < b.key ? -1 : 1));
      const lacking = [...openKeys].flatMap(({ open }) => open).filter(({ group }) => group !== null);
      return {
        published: all.reduce((sum, group) => sum + group.published, 0),
        complete,
        incomplete: lacking.length,
        deliveries: arrivals.total,
        undelivered: lacking.reduce((sum, { eligible, reached }) => sum + eligible - reached, 0),
        overtaken,
        t50: times[0].summary(),
        t90: times[1].summary(),
        t99: times[2].summary(),
        t999: times[3].summary(),
        t100: times[4].summary(),
        cdf: arrivals.cumulative().map(({ bound, share }) => ({ time: bound, share })),
        byKey: all.map(({ key, published, t50, t99 }) => ({
          key,
          published,
          t50: t50.summary(),
          t99: t99.summary(),
        })),
      };
    },
    hops: () => [...hops],
    bound: (bytes) => ({
      time: boundTimes.quantile(50),
      stretch: stretches.summary(),
      bytes: boundBytes,
      overhead: boundBytes === 0 ? null : bytes / boundBytes,
    }),
  };
}

// The open versions are ascending by index, and nearly always one of the newest arrives.

/** Where the version with this value is; -1 when it is not open. Of several that were published at the same moment it is the first. */
function placeOf(valueTimes: readonly Stamp[], valueTime: Stamp): number {
  let place = valueTimes.length - 1;
  while (place >= 0 && valueTimes[place] !== valueTime) place--;
  while (place > 0 && valueTimes[place - 1] === valueTime) place--;
  return place;
}

/** Where those begin that come after version `index`, at or before `place`. */
function placeAfter(open: readonly Version[], index: number, place: number): number {
  let first = place;
  while (first > 0 && present(open[first]).index > index + 1 && present(open[first - 1]).index > index) first--;
  return first;
}
