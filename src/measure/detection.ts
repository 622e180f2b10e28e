import type { Duration, Time } from "../kernel/time.ts";
import type { Probe } from "../simulation/trace.ts";
import type { TracedInfo, TracedVersion } from "../simulation/traced.ts";
import type { Case } from "./explain/case.ts";
import type { DetectionMeasurement } from "./measurements.ts";
import { Sample } from "./sample.ts";
import { leastPatience, margin } from "./spread/overdue.ts";
import { type Summary, summarize } from "./statistics.ts";

/**
 * A record of this key, renewed at even intervals, says that the node lives. It counts for two intervals: 9 s for 4.5
 * s, 6 s for 3 s.
 */
const livenessPrefix = "liveness:";

/** A node that is down, and the nodes that have not noticed it yet. */
interface Outage {
  readonly since: Time;
  /** Live nodes that still hold a connection with it. */
  readonly connected: Set<number>;
}

/** A node that is back, and the live nodes that have not heard from its new life. */
interface Return {
  readonly since: Time;
  readonly unaware: Set<number>;
}

/** Called with what ends a duration that is measured. */
export interface DetectionHooks {
  /** The last node has closed its connection to a dead one. */
  readonly onMissed?: (found: Case) => void;
  /** The last node has heard of the new life of another one. */
  readonly onReturned?: (found: Case) => void;
}

/**
 * How long it takes until a dead node is detected, and until a returned node is known to all. A node that returns
 * before it was detected counts as neither.
 */
export function detectionProbe({ onMissed, onReturned }: DetectionHooks = {}): Probe & {
  /** `isSplit`: whether the live nodes are at the end. */
  measurement(isSplit?: boolean): DetectionMeasurement;
  /** A lower bound: the measurement as if every pending detection had happened at the last moment. */
  least(): DetectionMeasurement;
} {
  const live = new Set<number>();
  /** The latest start of every node that ever ran. */
  const upSince = new Map<number, Time>();
  /** By node: the live nodes at the other ends of its connections, with the number of these. */
  const peers = new Map<number, Map<number, number>>();
  const renewedAt = new Map<number, Time>();
  let renewalInterval: Duration = Number.POSITIVE_INFINITY;
  const outages = new Map<number, Outage>();
  const returns = new Map<number, Return>();
  const byConnections: Duration[] = [];
  const byLiveness: Duration[] = [];
  const returned: Duration[] = [];
  /** When infos were published, as far as somebody asks. */
  const published = new WeakMap<TracedVersion, Time>();
  let undetected = 0;
  /** For how long outages and returns had gone unnoticed when the run ended, or the returned node went down again. */
  const awaited = { connections: [] as Duration[], returned: [] as Duration[] };

  const peersOf = (node: number) => {
    const found = peers.get(node) ?? new Map<number, number>();
    peers.set(node, found);
    return found;
  };
  const connect = (a: number, b: number, change: 1 | -1) => {
    const others = peersOf(a);
    const count = (others.get(b) ?? 0) + change;
    if (count > 0) others.set(b, count);
    else others.delete(b);
  };
  /** `node` no longer has a connection with `peer`. */
  const forget = (time: Time, node: number, peer: number) => {
    connect(node, peer, -1);
    const outage = outages.get(peer);
    if (outage === undefined || peersOf(node).has(peer)) return;
    if (!outage.connected.delete(node) || outage.connected.size > 0) return;
    const took = time - outage.since;
    byConnections.push(took);
    onMissed?.({ time, took, what: { type: "connection", nodes: [node, peer] } });
  };
  /** `info` is null for a node that went down instead. */
  const arrived = (time: Time, node: number, subject: number, info: TracedInfo | null) => {
    const back = returns.get(subject);
    if (back === undefined || !back.unaware.delete(node) || back.unaware.size > 0) return;
    const took = time - back.since;
    returned.push(took);
    returns.delete(subject);
    if (info === null || onReturned === undefined) return;
    const publishedAt = published.get(info.record) ?? time;
    onReturned({ time, took, what: { type: "arrival", key: info.key, publishedAt, newerFrom: null, node, subject } });
  };
  /** When the record of a dead node stops counting at the node that holds the newest one. */
  const livenessOver = (node: number, { since }: Outage): Duration | null => {
    const last = renewedAt.get(node);
    if (last === undefined || renewalInterval === Number.POSITIVE_INFINITY) return null;
    return Math.max(0, last + 2 * renewalInterval - since);
  };
  const endOutage = (time: Time, node: number, outage: Outage) => {
    const lapse = livenessOver(node, outage);
    if (lapse !== null && outage.since + lapse <= time) byLiveness.push(lapse);
    if (outage.connected.size > 0 || (lapse !== null && outage.since + lapse > time)) undetected++;
    outages.delete(node);
  };

  return {
    nodeUp(time, node) {
      const outage = outages.get(node);
      if (outage !== undefined) endOutage(time, node, outage);
      if (upSince.has(node) && live.size > 0) returns.set(node, { since: time, unaware: new Set(live) });
      upSince.set(node, time);
      live.add(node);
    },
    nodeDown(time, node) {
      live.delete(node);
      const back = returns.get(node);
      if (back !== undefined) awaited.returned.push(time - back.since);
      returns.delete(node);
      for (const subject of returns.keys()) arrived(time, node, subject, null);
      const connected = new Set([...live].filter((other) => peers.get(other)?.has(node)));
      for (const outage of outages.values()) outage.connected.delete(node);
      outages.set(node, { since: time, connected });
      peers.delete(node);
      if (connected.size === 0) byConnections.push(0);
    },
    connection(time, node, event) {
      if (event.type === "accepted") {
        connect(node, event.peerId, 1);
        connect(event.peerId, node, 1);
      } else if (event.type === "left" || (event.type === "hung-up" && event.peerId !== 0)) {
        forget(time, node, event.peerId);
      }
    },
    stored(time, node, info: TracedInfo) {
      if (info.peerId === 0 && info.key.startsWith(livenessPrefix)) {
        const subject = Number(info.key.slice(livenessPrefix.length));
        const before = renewedAt.get(subject) ?? Number.NEGATIVE_INFINITY;
        // Across a restart the interval starts anew.
        if (before >= (upSince.get(subject) ?? 0)) renewalInterval = Math.min(renewalInterval, time - before);
        renewedAt.set(subject, time);
      }
      if (returns.size === 0) return;
      if (info.peerId === 0 && onReturned !== undefined) published.set(info.record, time);
      // Any info that the node has published in its new life.
      const back = returns.get(info.nodeId);
      if (back !== undefined && Number(info.record.time) >= back.since) arrived(time, node, info.nodeId, info);
    },
    ended(time) {
      for (const { since, connected } of outages.values())
        if (connected.size > 0) awaited.connections.push(time - since);
      for (const { since } of returns.values()) awaited.returned.push(time - since);
      for (const [node, outage] of outages) endOutage(time, node, outage);
    },
    measurement: (isSplit = false) => ({
      connections: withOverdue(byConnections, awaited.connections, false),
      liveness: summarize(byLiveness),
      returned: withOverdue(returned, awaited.returned, isSplit),
      undetected: undetected + returns.size,
    }),
    least: () => ({
      connections: summarize([...byConnections, ...awaited.connections]),
      liveness: summarize(byLiveness),
      returned: summarize([...returned, ...awaited.returned]),
      undetected: undetected + returns.size,
    }),
  };
}

/**
 * What has been awaited for much longer than the others took, or in vain, is a censored sample. The rest is merely
 * under way.
 */
export function withOverdue(
  known: readonly Duration[],
  awaited: readonly Duration[],
  isInVain: boolean,
): Summary<Duration> {
  const sample = new Sample();
  for (const took of known) sample.add(took);
  const patience = Math.max(leastPatience, isInVain ? 0 : margin * (sample.summary().max ?? 0));
  for (const waited of awaited) if (waited > patience) sample.addCensored(waited);
  return sample.summary();
}
