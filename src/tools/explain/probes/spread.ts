import { assertDefined } from "../../../kernel/assert.ts";
import type { Duration, Time } from "../../../kernel/time.ts";
import { faultWords } from "../../../measure/faults/fault-words.ts";
import { boundProbe } from "../../../measure/updates/bound.ts";
import { followLiveness } from "../../../measure/world/liveness.ts";
import { Topology } from "../../../network/fabric/topology.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import type { Probe } from "../../../simulation/trace.ts";
import type { TracedInfo, TracedMessage, TracedStreamEnd, TracedVersion } from "../../../simulation/traced.ts";
import { type Delays, delaysOf, type MessageWay } from "./delays.ts";

/** How one version of a key reached the nodes of a cluster. Plain data. */
export interface Spread {
  readonly key: string;
  /** The id of the node that published the version. */
  readonly publisher: number;
  readonly publishedAt: Time;
  /** The first arrival at each node, in order of time; the publisher itself is not among them. */
  readonly arrivals: readonly Arrival[];
  /** The version's arrival at the `restarted` node after that had lost its memory, or null if there was none. */
  readonly afterRestart: Arrival | null;
  /** All messages that carried the version, in the order in which they were sent. */
  readonly copies: readonly Copy[];
  /** The nodes that ran at the end and never had the version, with the time at which they got a newer one, or null. */
  readonly missing: readonly { readonly node: number; readonly newerAt: Time | null }[];
  /** The faults active between the publication and the last arrival; `to` is null for one that outlasted the run. */
  readonly faults: readonly { readonly what: string; readonly from: Time; readonly to: Time | null }[];
}

export interface Arrival {
  readonly node: number;
  readonly time: Time;
  readonly hops: number;
  /** The node from which the version came. */
  readonly from: number;
  /** What delayed this hop, from the arrival at `from` until `time`. */
  readonly delays: Delays;
  /** The mean latency of the shortest path from the publisher over any relays, which only jitter can beat. */
  readonly bound: Duration;
}

export interface Copy {
  readonly from: number;
  readonly to: number;
  readonly sentAt: Time;
  /** The time at which the copy arrived, or null if it did not. */
  readonly receivedAt: Time | null;
  /** Whether the receiver already had the version. */
  readonly isDuplicate: boolean;
}

export interface FollowedKey {
  /** How the version spread, or null if the key was not published in time. */
  readonly spread: Spread | null;
  /** All keys that were published, for a hint about a name that is unknown. */
  readonly keys: readonly string[];
}

interface CopyOnItsWay extends Copy, Omit<MessageWay, "receivedAt"> {
  readonly waypoints: MessageWay["waypoints"][number][];
  receivedAt: Time | null;
  isDuplicate: boolean;
}

interface StoredCopy {
  readonly time: Time;
  readonly hops: number;
  /** The copy that brought the version, or null at the publisher. */
  readonly copy: CopyOnItsWay | null;
}

interface Version {
  readonly record: TracedVersion;
  readonly publisher: number;
  readonly publishedAt: Time;
  readonly arrivals: Map<number, StoredCopy>;
  afterRestart: StoredCopy | null;
  readonly copies: Map<TracedMessage, CopyOnItsWay>;
  readonly newerAt: Map<number, Time>;
}

/** The version of a key to follow: the last that was published by `at`, or the first if `at` is null. */
export interface FollowedVersion {
  readonly key: string;
  readonly at: Time | null;
  /** The node whose arrival after its last restart is to be reported too. */
  readonly restarted?: number;
}

export function spreadProbe(
  scenario: Scenario,
  { key, at, restarted }: FollowedVersion,
  isDecided = (): boolean => false,
): Probe & { followed(): FollowedKey } {
  const keys = new Set<string>();
  const paths = boundProbe(scenario);
  const live = new Set<number>();
  const upAt = new Map<number, Time>();
  const faults: { readonly effect: object; readonly what: string; readonly from: Time; to: Time | null }[] = [];
  const format = faultWords(scenario);
  /** When each end of a stream first received something. Only then does a client send infos (L3), or a server exist. */
  const heardAt = new Map<TracedStreamEnd, Time>();
  let version: Version | null = null;
  let hasEnded = false;
  /** The copy in the message that was received last, or null if that carried none. */
  let received: CopyOnItsWay | null = null;

  /** Finds the copy that brought the version, since a protocol may take in an info some time after its message. */
  const carrierOf = ({ copies }: Version, node: number, peer: number) => {
    const isIt = (copy: CopyOnItsWay) => copy.to === node && copy.from === peer && copy.receivedAt !== null;
    return received !== null && isIt(received) ? received : ([...copies.values()].findLast(isIt) ?? null);
  };

  const published = (time: Time, node: number, { record }: TracedInfo) => {
    if (hasEnded || (at === null ? version !== null : time > at)) {
      if (version !== null && !version.newerAt.has(node)) version.newerAt.set(node, time);
      return;
    }
    version = {
      record,
      publisher: node,
      publishedAt: time,
      arrivals: new Map([[node, { time, hops: 0, copy: null }]]),
      afterRestart: null,
      copies: new Map(),
      newerAt: new Map(),
    };
  };

  const liveness = followLiveness((_, node, isLive) => (isLive && !hasEnded ? live.add(node) : live.delete(node)));

  return {
    ...liveness,
    nodeUp(time, node) {
      liveness.nodeUp(time, node);
      upAt.set(node, time);
      if (node === restarted && version !== null) version.afterRestart = null;
    },
    stored(time, node, info) {
      if (info.peerId === 0 && !hasEnded) keys.add(info.key);
      if (info.key !== key || isDecided()) return;
      if (info.peerId === 0) {
        published(time, node, info);
      } else if (version !== null && info.record === version.record) {
        const copy = carrierOf(version, node, info.peerId);
        const arrival = { time, hops: info.hops, copy };
        const first = version.arrivals.get(node);
        if (first === undefined) version.arrivals.set(node, arrival);
        else if (node === restarted && first.time < (upAt.get(node) ?? 0)) version.afterRestart ??= arrival;
        else return;
        if (copy !== null) copy.isDuplicate = false;
      } else if (version !== null && !version.newerAt.has(node) && info.record.time > version.record.time) {
        version.newerAt.set(node, time);
      }
    },
    messageSent(time, node, message, to, end) {
      paths.messageSent?.(time, node, message, to, end);
      if (version === null || !message.delta.some(({ record }) => (record.completes ?? record) === version?.record))
        return;
      const storedAt = version.arrivals.get(node)?.time ?? time;
      const waypoints: CopyOnItsWay["waypoints"] = [];
      const connectedAt = end === null ? storedAt : (heardAt.get(end) ?? time);
      const way = { storedAt, upAt: upAt.get(to) ?? time, connectedAt, sentAt: time, waypoints };
      version.copies.set(message, { from: node, to, ...way, receivedAt: null, isDuplicate: true });
    },
    messageReached(time, message, waypoint) {
      version?.copies.get(message)?.waypoints.push({ time, waypoint });
    },
    messageReceived(time, _node, message, _from, end) {
      if (end !== null && !heardAt.has(end)) heardAt.set(end, time);
      received = version?.copies.get(message) ?? null;
      if (received !== null) received.receivedAt = time;
    },
    fault(time, effect, active) {
      if (active) faults.push({ effect, what: format(effect), from: time, to: null });
      const ended = active ? undefined : faults.find((fault) => fault.effect === effect && fault.to === null);
      if (ended !== undefined) ended.to = time;
    },
    ended() {
      hasEnded = true;
    },
    isWaiting: () => false,
    followed: () => ({ spread: version === null ? null : spreadOf(version), keys: [...keys] }),
  };

  function spreadOf({ record, publisher, publishedAt, arrivals, afterRestart, copies, newerAt }: Version): Spread {
    const { sites, latency, loopback } = scenario.network;
    const topology = new Topology({ siteCount: sites.length, latency, loopback, jitter: null });
    const siteOf = (node: number) => assertDefined(scenario.cluster.nodes[node - 1]).site;
    const arrivalAt = (node: number, { time, hops, copy }: StoredCopy): Arrival[] => {
      if (copy === null) return [];
      const { from } = copy;
      const mean = from === node ? loopback : topology.mean(siteOf(from), siteOf(node));
      const bound = paths.bound(publisher, node);
      return [{ node, time, hops, from, delays: delaysOf({ ...copy, receivedAt: time }, mean), bound }];
    };
    const reached = [...arrivals].flatMap(([node, copy]) => arrivalAt(node, copy));
    const again = afterRestart === null || restarted === undefined ? [] : arrivalAt(restarted, afterRestart);
    const last = reached.at(-1)?.time ?? publishedAt;
    return {
      key: record.key.text,
      publisher,
      publishedAt,
      arrivals: reached,
      afterRestart: again[0] ?? null,
      copies: [...copies.values()].map(({ from, to, sentAt, receivedAt, isDuplicate }) => ({
        from,
        to,
        sentAt,
        receivedAt,
        isDuplicate: isDuplicate && receivedAt !== null,
      })),
      missing: [...live]
        .filter((node) => !arrivals.has(node))
        .sort((a, b) => a - b)
        .map((node) => ({ node, newerAt: newerAt.get(node) ?? null })),
      faults: faults
        .filter(({ from, to }) => from <= last && (to ?? last) >= publishedAt)
        .map(({ what, from, to }) => ({ what, from, to })),
    };
  }
}
