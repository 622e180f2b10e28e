import { assert, assertDefined } from "../../kernel/assert.ts";
import type { Random } from "../../kernel/random.ts";
import type { Scheduler } from "../../kernel/scheduler.ts";
import type { Duration } from "../../kernel/time.ts";
import type { NetworkObserver } from "../observer.ts";
import { type LinkSelector, viaLink } from "../rules/link-selector.ts";
import { type Rule, Rules } from "../rules/rules.ts";
import { type BufferSize, HostQueue } from "./host-queue.ts";
import type { Links } from "./links.ts";
import { MessageCount } from "./message-count.ts";
import { Path } from "./path.ts";
import type { Topology } from "./topology.ts";

export interface FabricOptions {
  readonly scheduler: Scheduler;
  readonly random: Random;
  readonly topology: Topology;
  /** Undefined where no link between sites has a limit or loses anything. */
  readonly links?: Links | undefined;
  /** Bits per second of each host; Infinity for no limit. */
  readonly up: number;
  readonly down: number;
  /** Bounds every queue with a limited rate; by default none overflows. */
  readonly buffer?: BufferSize | undefined;
  readonly observer: NetworkObserver | null;
}

/** A host at a site, with one queue in each direction. */
export interface AttachedHost {
  readonly id: number;
  readonly site: number;
  readonly up: HostQueue;
  readonly down: HostQueue;
}

/**
 * What lies between hosts, whatever the transport: latencies, links, queues, and the rules that decide what happens to
 * packets.
 */
export class Fabric {
  readonly scheduler: Scheduler;
  readonly observer: NetworkObserver | null;
  readonly rules: Rules;
  readonly messages = new MessageCount();
  readonly topology: Topology;
  readonly links: Links | null;
  readonly buffer: BufferSize | null;
  readonly #random: Random;
  readonly #up: number;
  readonly #down: number;
  /** By purpose, then by the number of the pair of hosts. */
  readonly #streams = new Map<string, Map<number, Random>>();
  /** The site of each host. */
  readonly #sites: number[] = [];
  /** By the number of the pair of sites, for the routes after so many changes. */
  readonly #sitePaths = new Map<number, Path | null>();
  #sitePathsAsOf = 0;

  constructor(options: FabricOptions) {
    this.scheduler = options.scheduler;
    this.observer = options.observer;
    this.rules = new Rules(options.scheduler);
    this.topology = options.topology;
    this.links = options.links ?? null;
    this.buffer = options.buffer ?? null;
    this.#random = options.random;
    this.#up = options.up;
    this.#down = options.down;
  }

  /** Gives the next host its queues. */
  protected place(id: number, site: number, rates: { readonly up?: number; readonly down?: number }): AttachedHost {
    this.#sites.push(site);
    return { id, site, up: hostQueue(rates.up ?? this.#up), down: hostQueue(rates.down ?? this.#down) };
  }

  /** Does a packet that leaves now get through? */
  passes(from: AttachedHost, to: AttachedHost): boolean {
    return this.rules.passes(from.id, to.id);
  }

  latency(from: AttachedHost, to: AttachedHost): Duration {
    return from === to ? this.topology.loopback : this.siteLatency(from.site, to.site);
  }

  siteLatency(from: number, to: number): Duration {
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
    return viaLink(this.links, (id) => assertDefined(this.#sites[id - 1]), link);
  }

  path(from: AttachedHost, to: AttachedHost): Path | null {
    return from === to ? null : this.#pathBetween(from, to, this.rules.changing(from.id, to.id));
  }

  #pathBetween(from: Omit<AttachedHost, "down">, to: Pick<AttachedHost, "id" | "site">, rules: Rule[]): Path | null {
    const links = this.links;
    const { jitter } = this.topology;
    const wayNow = () => links?.way(from.site, to.site, jitter) ?? { hops: [], jitter };
    const way = wayNow();
    const loss = links?.loss(from.site, to.site) ?? 0;
    const mayChange = links?.hasChangingRoutes ?? false;
    const isPlain = rules.length === 0 && way.hops.length === 0 && way.jitter === jitter && loss === 0;
    if (isPlain && this.buffer === null && !mayChange && !links?.hasChangingLatencies) return null;
    const mean = () => this.siteLatency(from.site, to.site);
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

  /** The path that hosts of these two sites share where no rule applies. It knows nothing of the sender's queue. */
  sitePath(from: number, to: number): Path | null {
    if (this.links === null) return null;
    if (this.#sitePathsAsOf !== this.routeChanges) this.#sitePaths.clear();
    this.#sitePathsAsOf = this.routeChanges;
    const pair = from * this.topology.siteCount + to;
    let path = this.#sitePaths.get(pair);
    if (path === undefined) {
      path = this.#pathBetween({ id: 0, site: from, up: unlimited }, { id: 0, site: to }, []);
      this.#sitePaths.set(pair, path);
    }
    return path;
  }

  stream(purpose: string, from: AttachedHost, to: AttachedHost): Random {
    const pair = from.id * maxHosts + to.id;
    const streams = this.#streams.getOrInsertComputed(purpose, () => new Map());
    return streams.getOrInsertComputed(pair, () => this.#random.fork(`${purpose} ${from.id}->${to.id}`));
  }

  get hasJitter(): boolean {
    return this.topology.jitter !== null || (this.links?.hasJitter ?? false);
  }

  jitterStream(from: AttachedHost, to: AttachedHost): Random | null {
    return this.hasJitter && from !== to ? this.stream("link", from, to) : null;
  }
}

/** More than any run has, and so few that the number of a pair of hosts is a safe integer. */
const maxHosts = 16_777_216;

/** A queue without a limit has no state, so that all hosts can share one. */
function hostQueue(bitsPerSecond: number): HostQueue {
  return bitsPerSecond === Number.POSITIVE_INFINITY ? unlimited : new HostQueue(bitsPerSecond);
}

const unlimited = new HostQueue(Number.POSITIVE_INFINITY);
