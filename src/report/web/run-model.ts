import { type Duration, microsecond, type Time } from "../../kernel/time.ts";
import type { PackedColumns } from "../../measure/recording/columns.ts";
import {
  type ColumnName,
  linkCauses,
  linkEnds,
  messageKinds,
  nodeStates,
  type RecordingHeader,
} from "../../measure/recording/recording.ts";
import type { FixedOverlay } from "../../scenario/overlay/settings.ts";
import { NodeSteps } from "./steps.ts";
import type { View } from "./view.ts";

export type NodeState = Exclude<(typeof nodeStates)[number], "suspended">;

/** An attempt of `client` to connect to `server`. Times are Infinity for what never happened. */
export interface RecordedConnection {
  readonly client: number;
  readonly server: number;
  readonly dialled: Time;
  readonly opened: Time;
  readonly ended: Time;
  readonly cause: (typeof linkCauses)[number];
  readonly end: (typeof linkEnds)[number];
}

/** A published version of a key, and who took it in, in the order of time. */
export interface Version {
  readonly key: number;
  readonly origin: number;
  readonly time: Time;
  readonly expires: Time;
  /** Its arrivals are those in [firstArrival, endArrival). */
  readonly firstArrival: number;
  readonly endArrival: number;
}

export interface RecordedArrival {
  readonly node: number;
  /** 0: it was published there, or the protocol names no sender. */
  readonly from: number;
  readonly time: Time;
}

/**
 * A recorded run, which can be queried for any time. Every result depends only on the time, so seeking works in both
 * directions.
 */
export class RunModel {
  readonly header: RecordingHeader;
  readonly fixedOverlay: FixedOverlay | null;
  readonly links: readonly RecordedConnection[];
  readonly versions: readonly Version[];
  /** Payload bytes that all nodes sent, by frame. */
  readonly totalByFrame: Float64Array;
  readonly #columns: Readonly<Record<string, Float64Array>>;
  readonly #states: NodeSteps;
  readonly #known: NodeSteps;
  readonly #versionsOfKey = new Map<string | undefined, Version[]>();
  readonly #arrivals = new Map<Version, RecordedArrival[]>();
  readonly #releases: NodeSteps;
  readonly #cuts: readonly {
    readonly from: Time;
    readonly to: Time;
    readonly a: Set<number>;
    readonly b: Set<number>;
  }[];
  #pairs: ReadonlyMap<string, number> | null = null;

  constructor({ header, columns }: PackedColumns<RecordingHeader>, fixedOverlay: FixedOverlay | null = null) {
    this.fixedOverlay = fixedOverlay;
    this.header = header;
    this.#columns = columns;
    const { nodes } = header;
    const column = (name: ColumnName) => this.column(name);
    this.#states = new NodeSteps(nodes, column("lifeTime"), column("lifeNode"), column("lifeState"));
    this.#known = new NodeSteps(nodes, column("knownTime"), column("knownNode"), column("knownCount"));
    this.#releases = new NodeSteps(nodes, column("releaseTime"), column("releaseNode"), column("releaseIndex"));
    this.links = Array.from(column("linkClient"), (client, i): RecordedConnection => {
      const dialled = column("linkDialled")[i] ?? 0;
      const after = (offset: number | undefined) => (offset ? dialled + offset - 1 : Number.POSITIVE_INFINITY);
      return {
        client,
        server: column("linkServer")[i] ?? 0,
        dialled,
        opened: after(column("linkOpened")[i]),
        ended: after(column("linkEnded")[i]),
        cause: linkCauses[column("linkCause")[i] ?? 0] ?? "call",
        end: linkEnds[column("linkEnd")[i] ?? 0] ?? "open",
      };
    });
    this.totalByFrame = new Float64Array(column("hopCount").length);
    for (const [place, bytes] of column("kindBytes").entries()) {
      const frame = Math.floor(place / (this.header.kinds ?? messageKinds).length);
      this.totalByFrame[frame] = (this.totalByFrame[frame] ?? 0) + bytes;
    }
    let firstArrival = 0;
    this.versions = Array.from(column("versionKey"), (key, i): Version => {
      const time = column("versionTime")[i] ?? 0;
      const ttl = column("versionTtl")[i] ?? 0;
      const endArrival = firstArrival + (column("versionArrivals")[i] ?? 0);
      const version = {
        key,
        origin: column("versionOrigin")[i] ?? 0,
        time,
        expires: ttl === 0 ? Number.POSITIVE_INFINITY : time + ttl - 1,
        firstArrival,
        endArrival,
      };
      firstArrival = endArrival;
      return version;
    });
    for (const key of header.keys) this.#versionsOfKey.set(key, []);
    for (const version of this.versions) this.#versionsOfKey.get(header.keys[version.key])?.push(version);
    this.#cuts = header.faults.flatMap(({ from, to, cuts }) =>
      cuts.map(([a, b]) => ({ from, to: to ?? Number.POSITIVE_INFINITY, a: new Set(a), b: new Set(b) })),
    );
  }

  column(name: ColumnName): Float64Array {
    return this.#columns[name] ?? nothing;
  }

  stateOf(node: number, time: Time): NodeState {
    const state = nodeStates[this.#states.at(node, time)] ?? "down";
    return state === "suspended" ? "down" : state;
  }

  /** By node id - 1. */
  statesAt(time: Time): NodeState[] {
    return Array.from({ length: this.header.nodes }, (_, index) => this.stateOf(index + 1, time));
  }

  /** Nodes that are up or paused. */
  liveAt(time: Time): number {
    return this.statesAt(time).filter((state) => state !== "down").length;
  }

  /** How many live nodes' descriptors this node holds. */
  knownBy(node: number, time: Time): number {
    return this.#known.at(node, time);
  }

  /** Share of the time for which a node's processor worked about then. */
  busyShare(node: number, time: Time): number {
    return (this.column("busyPercent")[this.frameAt(time) * this.header.nodes + node - 1] ?? 0) / 100;
  }

  /** How long a node's processor had worked without a pause about then, at most. */
  backlogOf(node: number, time: Time): Duration {
    return (this.column("backlogUs")[this.frameAt(time) * this.header.nodes + node - 1] ?? 0) * microsecond;
  }

  /** Index into the releases of the header. */
  releaseOf(node: number, time: Time): number {
    return this.#releases.at(node, time);
  }

  /** Returns a function that tells whether a fault separates two nodes at that time, in either direction. */
  cutsAt(time: Time): (a: number, b: number) => boolean {
    const cuts = this.#cuts.filter(({ from, to }) => from <= time && time < to);
    return (one, other) => cuts.some(({ a, b }) => (a.has(one) && b.has(other)) || (a.has(other) && b.has(one)));
  }

  /** In the order of time. */
  attempts(client: number, server: number): RecordedConnection[] {
    return this.links.filter((link) => link.client === client && link.server === server);
  }

  /** Whether its protocol has lasting connections. */
  get hasOverlay(): boolean {
    return this.header.kinds === undefined;
  }

  /** Payload bytes per second that a node sent about then. */
  sendingRate(node: number, time: Time): number {
    const { nodes, frame } = this.header;
    return ((this.column("sentBytes")[this.frameAt(time) * nodes + node - 1] ?? 0) * 1e9) / frame;
  }

  /** Payload bytes that a node sent, by frame. */
  sentBy(node: number): Float64Array {
    const sent = this.column("sentBytes");
    return this.totalByFrame.map((_, frame) => sent[frame * this.header.nodes + node - 1] ?? 0);
  }

  frameAt(time: Time): number {
    const frames = this.column("hopCount").length;
    // At the end of the run the last frame may have only just begun.
    return Math.min(frames - 1, Math.floor(Math.min(time, this.header.endTime - 1) / this.header.frame));
  }

  /** Directed traffic between two nodes over the whole run; zeros for a pair that never spoke. */
  trafficOf(from: number, to: number) {
    const { endTime, pairFrame } = this.header;
    const byFrame = new Float64Array(Math.floor(endTime / pairFrame) + 1);
    this.#pairs ??= new Map(
      Array.from(this.column("pairFrom"), (from, pair) => [`${from}>${this.column("pairTo")[pair]}`, pair]),
    );
    const pair = this.#pairs.get(`${from}>${to}`);
    if (pair === undefined) return { bytes: 0, messages: 0, byFrame };
    const [pairs, frames, bytes] = [this.column("loadPair"), this.column("loadFrame"), this.column("loadBytes")];
    let sum = 0;
    for (let i = 0; i < pairs.length; i++) {
      if (pairs[i] !== pair) continue;
      const frame = frames[i] ?? 0;
      byFrame[frame] = (byFrame[frame] ?? 0) + (bytes[i] ?? 0);
      sum += bytes[i] ?? 0;
    }
    return { bytes: sum, messages: this.column("pairMessages")[pair] ?? 0, byFrame };
  }

  /** Who sent to whom in the frames that overlap the `span` before a time. */
  pairsAt(time: Time, span: Duration): { readonly client: number; readonly server: number }[] {
    const frame = Math.floor(Math.min(time, this.header.endTime - 1) / this.header.pairFrame);
    const [frames, from, to] = [this.column("loadFrame"), this.column("pairFrom"), this.column("pairTo")];
    const first = Math.floor((time - span) / this.header.pairFrame);
    const pairs = new Set(
      this.column("loadPair").filter((_, row) => (frames[row] ?? 0) >= first && (frames[row] ?? 0) <= frame),
    );
    return Array.from(pairs, (pair) => ({ client: from[pair] ?? 0, server: to[pair] ?? 0 }));
  }

  /** A few recorded keys that begin as `key` does, those with the longest common beginning. */
  keysLike(key: string): readonly string[] {
    for (let length = key.length; length > 0; length--) {
      const like = this.header.keys.filter((each) => each.startsWith(key.slice(0, length)));
      if (like.length > 0) return like.slice(0, 5);
    }
    return [];
  }

  /**
   * The newest recorded version of a key that was published by then; before the first one, that. Null for an unknown
   * key.
   */
  versionAt(key: string, time: Time): Version | null {
    const versions = this.versionsOf(key);
    return versions.findLast((version) => version.time <= time) ?? versions[0] ?? null;
  }

  /** The update that a view follows; null if it follows none, or an unknown key. */
  followed({ key, published }: Pick<View, "key" | "published">): Version | null {
    const distance = ({ time }: Version) => Math.abs(time - published);
    const [first = null, ...others] = key === null ? [] : this.versionsOf(key);
    return first && others.reduce((nearest, one) => (distance(one) <= distance(nearest) ? one : nearest), first);
  }

  versionsOf(key: string): readonly Version[] {
    return this.#versionsOfKey.get(key) ?? [];
  }

  /**
   * Without the copies that had expired when they came, which no node could read, or that a node still had: it stores
   * one again if it comes by a shorter path.
   */
  arrivalsOf(version: Version, until = this.header.endTime): RecordedArrival[] {
    const arrivals = this.#arrivals.get(version) ?? this.#readArrivals(version);
    this.#arrivals.set(version, arrivals);
    return arrivals.filter(({ time }) => time <= until);
  }

  #readArrivals({ firstArrival, endArrival, time, expires }: Version): RecordedArrival[] {
    const latest = new Map<number, Time>();
    return Array.from({ length: endArrival - firstArrival }, (_, i) => this.#arrival(firstArrival + i, time)).filter(
      ({ node, from, time }) => {
        const isHeld = this.remembers(node, latest.get(node) ?? Number.POSITIVE_INFINITY, time);
        latest.set(node, time);
        return !isHeld && (from === 0 || time < expires);
      },
    );
  }

  /** Whether a node still has at `time` what it took in at `arrival`: a restart empties its memory. */
  remembers(node: number, arrival: Time, time: Time): boolean {
    if (arrival > time || this.stateOf(node, time) === "down") return false;
    return !this.#wasEver(["down"], node, arrival, time);
  }

  staysLive(node: number, from: Time, to: Time): boolean {
    return !this.#wasEver(["down", "suspended"], node, from, to);
  }

  /** All that a node took in, in the order of time. */
  arrivalsAt(node: number): { readonly version: Version; readonly arrival: RecordedArrival }[] {
    const nodes = this.column("arrivalNode");
    const found = this.versions.flatMap((version) => {
      for (let i = version.firstArrival; i < version.endArrival; i++)
        if (nodes[i] === node) return [{ version, arrival: this.#arrival(i, version.time) }];
      return [];
    });
    return found.sort((a, b) => a.arrival.time - b.arrival.time);
  }

  #arrival(place: number, published: Time): RecordedArrival {
    return {
      node: this.column("arrivalNode")[place] ?? 0,
      from: this.column("arrivalFrom")[place] ?? 0,
      time: published + (this.column("arrivalDelayUs")[place] ?? 0) * 1000,
    };
  }

  #wasEver(states: readonly (typeof nodeStates)[number][], node: number, from: Time, to: Time): boolean {
    for (let time = to; time >= from; time = this.#states.since(node, time) - 1)
      if (states.includes(nodeStates[this.#states.at(node, time)] ?? "down")) return true;
    return false;
  }
}

const nothing = new Float64Array(0);
