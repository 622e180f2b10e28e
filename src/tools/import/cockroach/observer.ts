import type { Info } from "../../../gossip/info.ts";
import { nanosecondsSince1970, unset } from "../../../gossip/stamp.ts";
import { valueData, verifyValue } from "../../../gossip/wire/checksum.ts";
import { compareUtf8 } from "../../../gossip/wire/varint.ts";
import type { Duration } from "../../../kernel/time.ts";
import { show } from "../../../scenario/written.ts";
import { assembledCluster } from "./assembled-cluster.ts";
import {
  type Absence,
  type ObservedCluster,
  type ObservedConnection,
  type ObservedInfo,
  type ObservedNode,
  type RoundTrip,
  tidied,
} from "./cluster.ts";
import type { ConnectionReport, LoggedList } from "./connection-reports.ts";

/** An info as sent or reported by a node. Times are in nanoseconds since 1970. */
export interface HeardInfo {
  readonly key: string;
  /** The value with its header: checksum, tag and data. */
  readonly rawBytes: Uint8Array;
  /** When the value was created; null if unknown. */
  readonly time: bigint | null;
  /** When it entered the gossip network; null if unknown. */
  readonly originStamp: bigint | null;
  /** When it expires, the largest int64 for never; null if unknown. */
  readonly ttlStamp: bigint | null;
  /** Who published it. */
  readonly nodeId: number;
  readonly hops: number;
}

/** Converts an info from a gossip stream for a `ClusterObserver`. */
export function heardInfo({ key, value, originStamp, ttlStamp, nodeId, hops }: Info): HeardInfo {
  return {
    key,
    rawBytes: value.bytes,
    time: value.time === unset ? null : nanosecondsSince1970(value.time),
    originStamp: nanosecondsSince1970(originStamp),
    ttlStamp: nanosecondsSince1970(ttlStamp),
    nodeId,
    hops,
  };
}

/** A node known from another source than its gossip: a log, the status of a connection, a list of nodes. */
export type HeardNode = Pick<ObservedNode, "id" | "address"> & Partial<ObservedNode>;

interface Entry {
  readonly hops: number;
  last: HeardInfo;
  readonly stamps: bigint[];
}

/**
 * Assembles observations of a running cluster, from one or several nodes, in any order:
 *
 *     const observer = new ClusterObserver({ isContinuous: true });
 *     for (const info of delta) observer.info(info);
 *     const cluster = observer.cluster();
 *
 * Keeps the last version of each info, and the stamps of all. What cannot be decoded is noted in `skipped` and never
 * throws.
 */
export class ClusterObserver {
  readonly #isContinuous: boolean;
  readonly #entries = new Map<string, Entry>();
  readonly #told = new Map<number, HeardNode>();
  readonly #reports: ConnectionReport[] = [];
  readonly #logged = new Map<string, LoggedList>();
  /** By "from to". */
  readonly #roundTrips = new Map<string, RoundTrip>();
  readonly #skipped = new Set<string>();
  readonly #absent = new Map<number, Absence>();
  readonly #expirations = new Map<number, number>();
  /** By node; 0 for one that is unknown. */
  readonly #buildTags = new Map<number, string>();

  /** `isContinuous`: whether every published version is reported. */
  constructor({ isContinuous }: { readonly isContinuous: boolean }) {
    this.#isContinuous = isContinuous;
  }

  /** Returns whether it is new: false for a version that was reported before, for example after a reconnection. */
  info(heard: HeardInfo): boolean {
    const { key, originStamp } = heard;
    const entry = this.#entries.get(key);
    if (entry === undefined) {
      this.#entries.set(key, { hops: heard.hops, last: heard, stamps: originStamp === null ? [] : [originStamp] });
      return true;
    }
    if (originStamp === null) return false;
    const { stamps } = entry;
    let at = stamps.length;
    while (at > 0 && (stamps[at - 1] ?? originStamp) > originStamp) at--;
    if (stamps[at - 1] === originStamp) return false;
    if (at === stamps.length) entry.last = heard;
    stamps.splice(at, 0, originStamp);
    return true;
  }

  /** The node's own gossip takes precedence over this. */
  node(node: HeardNode): void {
    addNode(this.#told, node);
  }

  absent(id: number, absence: Absence): void {
    if (this.#absent.get(id) !== "decommissioned") this.#absent.set(id, absence);
  }

  /** When a node's liveness record expires, in seconds since 1970. */
  liveUntil(id: number, expiration: number): void {
    this.#expirations.set(id, Math.max(expiration, this.#expirations.get(id) ?? 0));
  }

  /**
   * The build that a log names; `id` is 0 where it does not say whose log it is. What nodes say of themselves takes
   * precedence.
   */
  release(id: number, buildTag: string): void {
    this.#buildTags.set(id, buildTag);
  }

  roundTrip({ from, to, duration }: RoundTrip): void {
    if (from > 0 && to > 0 && from !== to && duration > 0)
      this.#roundTrips.set(`${from} ${to}`, { from, to, duration });
  }

  /** A connection from a source that does not say when it was seen. */
  connection(connection: ObservedConnection): void {
    this.connections({ connections: [connection], time: null });
  }

  connections(report: ConnectionReport): void {
    this.#reports.push(report);
  }

  /**
   * Returns a list of a log, to be filled. Clusters change, so of each name only the latest counts, in whichever file
   * it stands; among equal times, the last one read.
   */
  beginList(name: string, time: number | null, count = 0): LoggedList {
    const list = { connections: [], nodes: [], count, time };
    if ((time ?? 0) >= (this.#logged.get(name)?.time ?? 0)) this.#logged.set(name, list);
    return list;
  }

  /** Records, in one line, data that could not be used, and why. */
  skip(what: string): void {
    this.#skipped.add(what);
  }

  /** Everything observed so far. */
  cluster(): ObservedCluster {
    const skipped = new Set(this.#skipped);
    const logged = [...this.#logged.values()];
    const told = new Map<number, HeardNode>();
    for (const node of [...logged.flatMap(({ nodes }) => nodes), ...this.#told.values()]) addNode(told, node);
    const infos = [...this.#entries.entries()]
      .sort(([a], [b]) => compareUtf8(a, b))
      .map(([key, entry]) => observedInfo(key, entry, skipped));
    return assembledCluster({
      infos,
      told,
      nodeCount: logged.reduce((most, { count }) => Math.max(most, count), 0),
      reports: [...this.#reports, ...logged],
      absent: this.#absent,
      expirations: this.#expirations,
      buildTags: this.#buildTags,
      roundTrips: [...this.#roundTrips.values()],
      isContinuous: this.#isContinuous,
      skipped,
    });
  }
}

/** What the new report leaves empty stays as it was. */
function addNode(told: Map<number, HeardNode>, node: HeardNode): void {
  if (node.id <= 0) return;
  const known = told.get(node.id);
  told.set(node.id, {
    id: node.id,
    address: node.address || (known?.address ?? ""),
    buildTag: node.buildTag || (known?.buildTag ?? ""),
    version: node.version ?? known?.version ?? null,
    locality: node.locality?.length ? node.locality : (known?.locality ?? []),
    stores: [...new Set([...(known?.stores ?? []), ...(node.stores ?? [])])],
  });
}

const int64Max = (1n << 63n) - 1n;

function observedInfo(key: string, { hops, last, stamps }: Entry, skipped: Set<string>): ObservedInfo {
  const { rawBytes, nodeId } = last;
  if (!verifyValue(key, rawBytes)) skipped.add(`the value of ${show(key)} does not match its checksum`);
  const value = rawBytes.length < 5 ? new Uint8Array() : valueData(rawBytes);
  return { key, nodeId, ttl: ttlOf(last), size: value.length, value, hops, originStamps: [...stamps] };
}

function ttlOf({ time, originStamp, ttlStamp }: HeardInfo): Duration | null {
  const from = time === null || time <= 0n ? originStamp : time;
  if (ttlStamp === null || from === null) return null;
  return ttlStamp >= int64Max ? Number.POSITIVE_INFINITY : tidied(Number(ttlStamp - from));
}
