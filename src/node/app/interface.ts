import type { Gauging } from "../../kernel/gauge.ts";
import type { StateReporting } from "../../kernel/state.ts";
/** What applications see of a node, real or simulated. docs/library.md tells the contract. */

/** A text such as `"1 min"` or `"250 ms"`, or a number of milliseconds. */
export type TimeSpan = string | number;

/**
 * Bytes, a string, or anything else that JSON can hold. `addInfo` throws for what JSON would lose, such as `NaN` or a
 * `Map`. It converts some values with a warning: a `Date` is read back as a string, a nested `Buffer` as a plain object,
 * and `undefined` in an array as `null`.
 */
export type InfoValue = Uint8Array | string | number | boolean | null | object;

/** Turns values of one type into bytes and back. `protobufCodec` makes one for a protobufjs message type. */
export interface ValueCodec<Read, Written = Read> {
  encode(value: Written): Uint8Array;
  decode(bytes: Uint8Array): Read;
}

export interface WriteOptions {
  /**
   * How long the value lives unless it is added again. By default there is no limit.
   *
   * Values expire by wall clocks:
   * - A node whose clock is ahead sees values expire early until it is corrected, while other nodes keep them. Its own
   *   writes can live longer by the clock's error.
   * - The writes of a node whose clock is behind expire early, perhaps at once. They still replace the previous value.
   * - Once a node has held a value for its whole `ttl`, setting the clock back does not revive it. A value that
   *   replaced one written by a fast clock can reappear on that node, though.
   */
  readonly ttl?: TimeSpan;
  /**
   * Whether nodes read the value only while this process is among their `members()`. It needs no renewal, and returns
   * with a writer that was only cut off. By default a value outlives its writer.
   *
   * - The last write decides whether a key is ephemeral, and whose it is. A replaced value does not come back when its
   *   successor goes.
   * - A write before `ready` replaces whatever the cluster holds under its key.
   * - With a `ttl` as well, the value also goes after that time, whatever the wall clocks say.
   * - A writer that is cut off for over an hour may restore a value that another node has removed meanwhile.
   * - CockroachDB's own nodes keep the value until a library node removes it.
   */
  readonly ephemeral?: boolean;
}

/** A process in the cluster. A restarted one is a new member, possibly with the same id. */
export interface Member {
  readonly id: number;
  readonly address: string;
  /** Milliseconds since 1970. */
  readonly startedAt: number;
}

export interface NodeEvents {
  /** Another node has joined, or can be heard again. */
  join: (member: Member) => void;
  /** `left`: it called `stop`. `failed`: it has not answered in time, or was restarted. */
  leave: (member: Member, reason: "left" | "failed") => void;
  /**
   * A callback threw, a value could not be decoded, a limit was reached, or another node has this one's id. Without a
   * listener it is a process warning.
   */
  error: (error: Error) => void;
}

export interface ReadyOptions {
  /** After this time `ready` rejects, with an error that says what the node is waiting for. */
  readonly timeout?: TimeSpan;
  /** An `AbortSignal`. `ready` rejects with its reason. */
  readonly signal?:
    | {
        readonly aborted: boolean;
        readonly reason: unknown;
        addEventListener(type: "abort", listener: () => void): void;
        removeEventListener(type: "abort", listener: () => void): void;
      }
    | undefined;
}

export interface NodeMetrics {
  /** Totals since the node started. */
  readonly counters: {
    /** Of gossip messages before compression, without pings and framing. */
    readonly bytesSent: number;
    readonly bytesReceived: number;
    /** The protocol's own records included. */
    readonly infosSent: number;
    readonly infosReceived: number;
    /** Callers that were sent on to a peer. */
    readonly connectionsForwarded: number;
    /** Successful calls of `addInfo` and `removeInfo`. */
    readonly writes: number;
    readonly membersJoined: number;
    readonly membersLeft: number;
    readonly membersFailed: number;
    /** `error` events, with or without a listener. */
    readonly errors: number;
  };
  readonly gauges: {
    /** 1 from when `ready` resolves until the node stops, otherwise 0. */
    readonly ready: number;
    /** The length of `members()`. */
    readonly members: number;
    /** The application's keys in the store, including removed and expired ones that are still kept. */
    readonly keys: number;
    /** All entries in the store: those keys and the protocol's records. */
    readonly infos: number;
    readonly incomingConnections: number;
    readonly outgoingConnections: number;
  };
}

/** Ends a subscription, a listener or a timer. */
export type Cancel = () => void;

/** A node as an application sees it, real or simulated. */
export interface GossipNode {
  readonly id: number;
  /** Where other nodes find it: `HOST:PORT`. */
  readonly address: string;

  /**
   * Publishes a value under a key. The last write wins, on whichever node it was made. Before the node is ready, the
   * value is visible here only.
   *
   * @throws TypeError or RangeError for a key or value that cannot be published (see `limits`); Error after `stop`
   *
   * @example
   * node.addInfo("config:limit", { max: 10 }, { ttl: "1 min" });
   * node.addInfo(`service:${node.id}`, { port: 8080 }, { ephemeral: true });
   */
  addInfo<Written>(
    key: string,
    value: Written,
    options: WriteOptions & { readonly codec: ValueCodec<unknown, Written> },
  ): void;
  addInfo(key: string, value: InfoValue, options?: WriteOptions & { readonly codec?: never }): void;
  /**
   * Removes a key on all nodes. Throws as `addInfo` does.
   *
   * @example
   * node.removeInfo("config:limit");
   */
  removeInfo(key: string): void;

  /**
   * This node's copy of the value; undefined if there is none. Without a codec, the type argument is not checked.
   *
   * @throws if the value cannot be decoded
   *
   * @example
   * const max = node.getInfo<{ max: number }>("config:limit")?.max;
   */
  getInfo<Read = InfoValue>(key: string, options?: { readonly codec?: ValueCodec<Read, never> }): Read | undefined;
  /**
   * All values whose keys begin with `prefix`, in the order of their keys. A value that cannot be decoded is left out,
   * and reported once as an `error` event.
   *
   * @example
   * for (const [key, value] of node.getInfos("config:")) console.log(key, value);
   */
  getInfos<Read = InfoValue>(prefix: string, options?: { readonly codec?: ValueCodec<Read, never> }): Map<string, Read>;
  /**
   * Calls back for each key that begins with `prefix`: with its present value, then whenever that changes, and with
   * undefined when it is removed, expires or goes with its writer. Never before this returns. Of changes in quick
   * succession only the last may be seen, and different keys may come in any order.
   *
   * @example
   * const cancel = node.subscribe("config:", (key, value) => console.log(key, value));
   */
  subscribe<Read = InfoValue>(
    prefix: string,
    callback: (key: string, value: Read | undefined) => void,
    options?: { readonly codec?: ValueCodec<Read, never> },
  ): Cancel;

  /**
   * The live nodes, this one included, by id.
   *
   * @example
   * const addresses = node.members().map(({ address }) => address);
   */
  members(): Member[];
  /**
   * Listens for members that come and go, or for errors.
   *
   * @example
   * node.on("leave", ({ address }, reason) => console.log(address, reason));
   */
  on<Event extends keyof NodeEvents>(event: Event, listener: NodeEvents[Event]): Cancel;
  /**
   * Listens for the next such event only. With `removeListener`, this is what `once` and `on` of `node:events` need.
   *
   * The functions of `node:events` reject on any `error` event, and `stop` does not end them.
   *
   * @example
   * node.once("join", ({ address }) => console.log(address));
   */
  once<Event extends keyof NodeEvents>(event: Event, listener: NodeEvents[Event]): Cancel;
  /** Cancels the latest `on` or `once` with that listener. */
  removeListener<Event extends keyof NodeEvents>(event: Event, listener: NodeEvents[Event]): void;

  /**
   * Resolves when the node has founded a cluster, or has a peer's values and has been accepted by one. Rejects when it
   * stops before that, after `timeout`, or when `signal` aborts; in the last two cases the node goes on trying. In a
   * simulation use `then`: `await` would resume after the run.
   *
   * @example
   * await node.ready({ timeout: "30 s" });
   */
  ready(options?: ReadyOptions): PromiseLike<void>;
  /**
   * All infos and connections, with the field names of CockroachDB's `/_status/gossip/local`. Throws after `stop`.
   *
   * @example
   * const { bytesSent } = node.status().server.metrics;
   */
  status(): InfoStatus;
  /**
   * Counters and gauges for monitoring. It does not walk the store, and also works after `stop`.
   *
   * @example
   * const { counters, gauges } = node.metrics();
   */
  metrics(): NodeMetrics;
  /**
   * Tells the others that the node leaves, and ends its timers and connections. What it knew can still be read.
   *
   * If its neighbours are silent for a second, it tries other members. It gives up after 5 s, or 5 min during a large
   * transfer. With writes from before `ready`, it first looks for a peer for up to 5 s. It warns of writes that no peer
   * has taken.
   *
   * @example
   * process.once("SIGTERM", () => node.stop());
   */
  stop(): PromiseLike<void>;
}

/**
 * An application: runs on a real node with `node.run(app)`, and on simulated ones with `simulate(scenario, { app })`.
 * It may return what to do at `stop`.
 *
 * In a simulation:
 * - Each process evaluates a scenario's module anew, and it may be TypeScript. The module and its relative imports
 *   travel to workers with the scenario. Packages are loaded once, and must be installed on the workers.
 * - If the workload includes CockroachDB's own gossip, its defaults apply in place of those of `Gossip.start`.
 * - `invariants: converge` lets only the writes of the last 6 s be under way at the end.
 * - A join list omits the node's own address, so only the first node founds a cluster alone. Unlike a real node, a
 *   simulated one takes a paused seed for absent.
 * - Ports are fixed, so a first node without a join list waits a third of `failureTimeout` before the cluster starts.
 *   In a fixed overlay it waits only after a restart.
 * - Ids count from 1, and so are up to 4 bytes shorter than hashed ones.
 */
// biome-ignore lint/suspicious/noConfusingVoidType: a function without a result has to fit.
export type App<Options = AppOptions> = (node: GossipNode, host: AppHost<Options>) => void | (() => void);

export type AppOptions = Readonly<Record<string, string | number | boolean>>;

/**
 * The clock, timers and random numbers of an application: virtual and seeded in a simulation. Timers end with the node.
 */
export interface AppHost<Options = AppOptions> extends Gauging, StateReporting {
  readonly options: Options;
  /** Milliseconds since 1970. */
  now(): number;
  /** Uniform in [0, 1). */
  random(): number;
  after(delay: TimeSpan, callback: () => void): Cancel;
  /** First calls back after one interval. */
  every(interval: TimeSpan, callback: () => void): Cancel;
}

/** Integers of 64 bits are texts; times are nanoseconds since 1970. */
export interface InfoStatus {
  /**
   * Why the node is not ready or, on a real network, why it cannot reach its peers. Absent while all is well. The text
   * is for people, and may change.
   *
   * It is also set while the node has an expired certificate or is repeatedly refused by a peer, and for 15 to 90 s
   * after such a refusal. It names a neighbour whose clock is off by more than 5 s, or by more than both 0.5 s and half
   * the shortest `ttl` in use. A seed whose peers have all said goodbye has no problem. A lasting problem is also a
   * process warning, repeated at most once a minute.
   */
  readonly problem?: string;
  readonly infos: Readonly<Record<string, InfoOfStatus>>;
  readonly client: {
    readonly connStatus: readonly { readonly connStatus: PeerStatus; readonly metrics: TrafficStatus }[];
    readonly maxConns: number;
  };
  /** Its metrics count all traffic of the node, that of its clients too. */
  readonly server: {
    readonly connStatus: readonly PeerStatus[];
    readonly maxConns: number;
    readonly metrics: TrafficStatus;
  };
  readonly connectivity: {
    readonly sentinelNodeId: number;
    readonly clientConns: readonly { readonly sourceId: number; readonly targetId: number }[];
  };
}

export interface InfoOfStatus {
  /** `rawBytes` is base64. */
  readonly value: {
    readonly rawBytes: string;
    readonly timestamp: { readonly wallTime: string; readonly logical: number };
  };
  readonly origStamp: string;
  readonly ttlStamp: string;
  readonly hops: number;
  /** The node that published it. */
  readonly nodeId: number;
  /** The node that it came from; 0 at the origin. */
  readonly peerId: number;
}

export interface PeerStatus {
  readonly nodeId: number;
  readonly address: string;
  readonly ageNanos: string;
}

export interface TrafficStatus {
  readonly bytesReceived: string;
  readonly bytesSent: string;
  readonly infosReceived: string;
  readonly infosSent: string;
  readonly connsRefused: string;
}
