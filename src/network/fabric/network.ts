import { assert, present } from "../../kernel/assert.ts";
import type { Random } from "../../kernel/random.ts";
import type { Scheduler } from "../../kernel/scheduler.ts";
import type { Duration } from "../../kernel/time.ts";
import type { NetworkObserver } from "../observer.ts";
import { type LinkSelector, viaLink } from "../rules/link-selector.ts";
import { Rules } from "../rules/rules.ts";
import { Connection } from "../tcp/connection.ts";
import type { Overhead } from "../tcp/overhead.ts";
import type { Transport, TransportParts } from "../tcp/transport.ts";
import { Endpoint } from "./endpoint.ts";
import { HostQueue } from "./host-queue.ts";
import type { Links } from "./links.ts";
import { MessageCount } from "./message-count.ts";
import { Path } from "./path.ts";
import type { Topology } from "./topology.ts";

export interface NetworkOptions extends TransportParts {
  readonly scheduler: Scheduler;
  readonly random: Random;
  readonly topology: Topology;
  /** Undefined where no link between sites has a limit or loses anything. */
  readonly links?: Links | undefined;
  /** Bits per second of each host; Infinity for no limit. */
  readonly up: number;
  readonly down: number;
  /** Connections have a congestion window where a round trip takes at least this; Infinity for none. */
  readonly congestionFrom: Duration;
  readonly observer: NetworkObserver | null;
}

/**
 * Carries messages between hosts. It only knows their sizes; `rules` decide what happens to them.
 *
 *     const network = new Network({ scheduler, topology, … });
 *     const [a, b] = [network.attach(1, 0), network.attach(2, 0)];
 *     b.listen((stream) => handler);
 *     a.dial(b, { opened: () => …, received: (message) => …, closed: (reason) => … });
 */
export class Network implements Transport {
  readonly scheduler: Scheduler;
  readonly overhead: Overhead;
  readonly heartbeatInterval: Duration;
  readonly silence: Duration;
  readonly connectTimeout: Duration;
  readonly writeQuota: number;
  readonly observer: NetworkObserver | null;
  readonly rules = new Rules();
  readonly messages = new MessageCount();
  readonly #random: Random;
  readonly topology: Topology;
  readonly links: Links | null;
  readonly #up: number;
  readonly #down: number;
  readonly #congestionFrom: Duration;
  /** By purpose, then by the number of the pair of hosts. */
  readonly #streams = new Map<string, Map<number, Random>>();
  readonly #endpoints: Endpoint[] = [];
  readonly #connect = (from: Endpoint, to: Endpoint) => new Connection(this, from, to);

  constructor(options: NetworkOptions) {
    this.scheduler = options.scheduler;
    this.overhead = options.overhead;
    this.heartbeatInterval = options.heartbeatInterval;
    this.silence = options.silence;
    this.connectTimeout = options.connectTimeout;
    this.writeQuota = options.writeQuota;
    this.observer = options.observer;
    this.#random = options.random;
    this.topology = options.topology;
    this.links = options.links ?? null;
    this.#up = options.up;
    this.#down = options.down;
    this.#congestionFrom = options.congestionFrom;
  }

  /** Adds a host; it is down until `endpoint.listen`. Ids count from 1, in the order of the calls. `rates` are its own, in bits per second. */
  attach(id: number, site: number, rates: { readonly up?: number; readonly down?: number } = {}): Endpoint {
    const endpoint = new Endpoint({
      id,
      site,
      up: hostQueue(rates.up ?? this.#up),
      down: hostQueue(rates.down ?? this.#down),
      connect: this.#connect,
    });
    this.#endpoints.push(endpoint);
    return endpoint;
  }

  /** The run is over: reports to the observer what has left by now. */
  settle(): void {
    for (const endpoint of this.#endpoints) endpoint.settle();
  }

  /** Does a packet that leaves now get through? */
  passes(from: Endpoint, to: Endpoint): boolean {
    return this.rules.passes(from.id, to.id);
  }

  latency(from: Endpoint, to: Endpoint): Duration {
    return from === to ? this.topology.loopback : this.#mean(from.site, to.site);
  }

  #mean(from: number, to: number): Duration {
    const links = this.links;
    const mayDiffer = links !== null && (links.hasChangingLatencies || links.hasChangingRoutes);
    return (mayDiffer ? links.latency(from, to) : null) ?? this.topology.mean(from, to);
  }

  get routeChanges(): number {
    return this.links?.routeChanges ?? 0;
  }

  /** All pairs of hosts whose route leads over a link between two sites. */
  selectLink(link: { readonly from: number; readonly to: number; readonly oneWay: boolean }): LinkSelector {
    assert(this.links !== null, "a link between sites needs sites with links");
    return viaLink(this.links, (id) => present(this.#endpoints[id - 1]).site, link);
  }

  path(from: Endpoint, to: Endpoint): Path | null {
    if (from === to) return null;
    const rules = this.rules.changing(from.id, to.id);
    const links = this.links;
    const { jitter } = this.topology;
    const wayNow = () => links?.way(from.site, to.site, jitter) ?? { hops: [], jitter };
    const way = wayNow();
    const loss = links?.loss(from.site, to.site) ?? 0;
    const mayChange = links?.hasChangingRoutes ?? false;
    const isPlain = rules.length === 0 && way.hops.length === 0 && way.jitter === jitter && loss === 0;
    if (isPlain && !mayChange && !links?.hasChangingLatencies) return null;
    const mean = () => this.#mean(from.site, to.site);
    return new Path({
      mean: mean(),
      up: from.up,
      way,
      loss,
      rules: rules.map((rule) => ({ rule, queues: rule.queues(from.id, to.id) })),
      changes: links?.hasChangingLatencies ? { count: () => links.latencyChanges, way: wayNow, mean } : null,
      mayChange,
    });
  }

  hasCongestionWindow(from: Endpoint, to: Endpoint): boolean {
    return from !== to && this.latency(from, to) + this.latency(to, from) >= this.#congestionFrom;
  }

  stream(purpose: string, from: Endpoint, to: Endpoint): Random {
    const pair = from.id * maxHosts + to.id;
    let streams = this.#streams.get(purpose);
    if (streams === undefined) {
      streams = new Map();
      this.#streams.set(purpose, streams);
    }
    let stream = streams.get(pair);
    if (stream === undefined) {
      stream = this.#random.fork(`${purpose} ${from.id}->${to.id}`);
      streams.set(pair, stream);
    }
    return stream;
  }

  jitterStream(from: Endpoint, to: Endpoint): Random | null {
    const varies = this.topology.jitter !== null || (this.links?.hasJitter ?? false);
    return varies && from !== to ? this.stream("link", from, to) : null;
  }
}

/** More than any run has, and so few that the number of a pair of hosts is a safe integer. */
const maxHosts = 16_777_216;

/** A queue without a limit has no state, so that all hosts can share one. */
function hostQueue(bitsPerSecond: number): HostQueue {
  return bitsPerSecond === Number.POSITIVE_INFINITY ? unlimited : new HostQueue(bitsPerSecond);
}

const unlimited = new HostQueue(Number.POSITIVE_INFINITY);
