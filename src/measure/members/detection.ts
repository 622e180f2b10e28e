import type { Duration, Time } from "../../kernel/time.ts";
import type { Probe } from "../../simulation/trace.ts";
import type { TracedInfo, TracedVersion } from "../../simulation/traced.ts";
import type { Case } from "../metrics/case.ts";
import { followLiveness } from "../world/liveness.ts";
import type { Wait, Waits } from "./detection-account.ts";
import { Notices } from "./notices.ts";

/** The prefix of the records that nodes renew at even intervals to show that they live. Each lasts two intervals. */
const livenessPrefix = "liveness:";

/** A node that is down, and the nodes that have not noticed it yet. */
interface Outage {
  readonly since: Time;
  /** The live nodes that still hold a connection to the dead node. */
  readonly connected: Set<number>;
}

/** A node that is back, and the live nodes that have not heard from its new life. */
interface Return {
  readonly since: Time;
  readonly unaware: Set<number>;
}

/** Callbacks that receive the event that completed a detection. */
interface DetectionHooks {
  /** Called when the last node has closed its connection to a dead one. */
  readonly onMissed?: (found: Case) => void;
  /** Called when the last node has heard that another one has restarted. */
  readonly onReturned?: (found: Case) => void;
}

/** Measures how long it takes until a dead node is detected, and until a returned node is known to all. */
export function detectionProbe({ onMissed, onReturned }: DetectionHooks = {}): Probe & {
  readonly notices: Notices;
  waits(): Waits;
  /** The number of outages and returns that some live node never noticed. */
  undetected(): number;
} {
  const live = new Set<number>();
  /** The latest start of every node that ever ran. */
  const upSince = new Map<number, Time>();
  /** The number of connections that each live node holds to each of its peers. */
  const peers = new Map<number, Map<number, number>>();
  /** The nodes that have lost their memory. A node that keeps it has no restart to announce. */
  const startsAfresh = new Set<number>();
  const renewedAt = new Map<number, Time>();
  let renewalInterval: Duration = Number.POSITIVE_INFINITY;
  const outages = new Map<number, Outage>();
  const returns = new Map<number, Return>();
  const waits: Record<keyof Waits, Wait[]> = { connections: [], liveness: [], dead: [], returned: [] };
  /** The publication time of each info, kept only for `onReturned`. */
  const published = new WeakMap<TracedVersion, Time>();
  const notices = new Notices();
  let undetected = 0;

  const peersOf = (node: number) => peers.getOrInsertComputed(node, () => new Map());
  const connect = (a: number, b: number, change: 1 | -1) => {
    const others = peersOf(a);
    const count = (others.get(b) ?? 0) + change;
    if (count > 0) others.set(b, count);
    else others.delete(b);
  };
  /** Records that `node` has dropped one of its connections to `peer`. */
  const forget = (time: Time, node: number, peer: number) => {
    connect(node, peer, -1);
    const outage = outages.get(peer);
    if (outage === undefined || peersOf(node).has(peer)) return;
    if (!outage.connected.delete(node)) return;
    const took = time - outage.since;
    notices.add(took);
    if (outage.connected.size > 0) return;
    waits.connections.push({ time: took, end: "noticed" });
    onMissed?.({ time, took, what: { type: "connection", nodes: [node, peer] } });
  };
  /** Records that `node` has heard of the return of `subject`, or has gone down instead if `info` is null. */
  const arrived = (time: Time, node: number, subject: number, info: TracedInfo | null) => {
    const back = returns.get(subject);
    if (back === undefined || !back.unaware.delete(node) || back.unaware.size > 0) return;
    const took = time - back.since;
    waits.returned.push({ time: took, end: "noticed" });
    returns.delete(subject);
    if (info === null || onReturned === undefined) return;
    const publishedAt = published.get(info.record) ?? time;
    onReturned({ time, took, what: { type: "arrival", key: info.key, publishedAt, newerFrom: null, node, subject } });
  };
  /** The time from an outage until the node's newest liveness record expires, or null if that is unknown. */
  const livenessOver = (node: number, { since }: Outage): Duration | null => {
    const last = renewedAt.get(node);
    if (last === undefined || renewalInterval === Number.POSITIVE_INFINITY) return null;
    return Math.max(0, last + 2 * renewalInterval - since);
  };
  const endOutage = (time: Time, node: number, outage: Outage, end: Wait["end"]) => {
    const lapse = livenessOver(node, outage);
    const unnoticed = { time: time - outage.since, end };
    if (lapse !== null) waits.liveness.push(lapse <= unnoticed.time ? { time: lapse, end: "noticed" } : unnoticed);
    if (outage.connected.size > 0) waits.connections.push(unnoticed);
    if (outage.connected.size > 0 || (lapse !== null && outage.since + lapse > time)) undetected++;
    notices.miss(outage.connected.size, unnoticed.time);
    outages.delete(node);
  };

  const cameUp = (time: Time, node: number) => {
    const outage = outages.get(node);
    if (outage !== undefined) endOutage(time, node, outage, "reversed");
    if (startsAfresh.delete(node) && live.size > 0) returns.set(node, { since: time, unaware: new Set(live) });
    upSince.set(node, time);
    live.add(node);
  };
  const wentDown = (time: Time, node: number) => {
    live.delete(node);
    const back = returns.get(node);
    if (back !== undefined) waits.returned.push({ time: time - back.since, end: "reversed" });
    returns.delete(node);
    for (const subject of returns.keys()) arrived(time, node, subject, null);
    const connected = new Set([...live].filter((other) => peers.get(other)?.has(node)));
    for (const outage of outages.values()) {
      if (outage.connected.delete(node) && outage.connected.size === 0)
        waits.connections.push({ time: time - outage.since, end: "noticed" });
    }
    outages.set(node, { since: time, connected });
    peers.delete(node);
    if (connected.size === 0) waits.connections.push({ time: 0, end: "noticed" });
  };

  return {
    ...followLiveness(
      (time, node, isLive) => (isLive ? cameUp : wentDown)(time, node),
      (_, node) => startsAfresh.add(node),
    ),
    connection(time, node, event) {
      if (event.type === "accepted") {
        connect(node, event.peerId, 1);
        connect(event.peerId, node, 1);
        // A first request can arrive after its sender has died, and that connection has to time out too.
        const connected = outages.get(event.peerId)?.connected;
        if (connected !== undefined && connected.size > 0) connected.add(node);
      } else if (event.type === "left" || (event.type === "hung-up" && event.peerId !== 0)) {
        forget(time, node, event.peerId);
      }
    },
    stored(time, node, info: TracedInfo) {
      if (info.peerId === 0 && info.key.startsWith(livenessPrefix)) {
        const subject = Number(info.key.slice(livenessPrefix.length));
        const before = renewedAt.get(subject) ?? Number.NEGATIVE_INFINITY;
        // A gap that spans a restart is no renewal interval.
        if (before >= (upSince.get(subject) ?? 0)) renewalInterval = Math.min(renewalInterval, time - before);
        renewedAt.set(subject, time);
      }
      if (returns.size === 0) return;
      if (info.peerId === 0 && onReturned !== undefined) published.set(info.record, time);
      // Any info that the node has published since its restart announces its return.
      const back = returns.get(info.nodeId);
      if (back !== undefined && Number(info.record.time) >= back.since) arrived(time, node, info.nodeId, info);
    },
    ended(time) {
      for (const { since } of returns.values()) waits.returned.push({ time: time - since, end: "open" });
      for (const [node, outage] of outages) endOutage(time, node, outage, "open");
    },
    notices,
    waits: () => waits,
    undetected: () => undetected + returns.size,
  };
}
