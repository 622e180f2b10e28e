import type { Gossip } from "../../gossip/gossip.ts";
import type { NewInfo } from "../../gossip/node-services.ts";
import type { Stamp } from "../../gossip/stamp.ts";
import { hasData } from "../../gossip/wire/checksum.ts";
import type { Random } from "../../kernel/random.ts";
import type { Duration } from "../../kernel/time.ts";
import type { Cancel } from "../../node/app/interface.ts";
import type { Platform, Timing } from "../../node/app/platform.ts";
import type { KeyVersion } from "../../node/app/store/expiries.ts";
import { parseOwnership } from "../../node/app/store/ownership.ts";
import type { Machine } from "../../simulation/machine.ts";
import type { CockroachNode } from "../node.ts";

export interface MachinePlatformOptions {
  readonly machine: Machine;
  readonly node: CockroachNode;
  readonly random: Random;
  readonly timing: Timing;
  readonly founds: boolean;
  readonly founders: () => readonly string[];
  readonly awaitsFounder: () => boolean;
  /** Another workload publishes the sentinel, as CockroachDB's nodes would. */
  readonly isGuest: boolean;
  readonly hasFixedOverlay: boolean;
  readonly describe: () => void;
  readonly warn: (error: Error) => void;
  /** What to throw for an error of the application that ends the run. */
  readonly failure: (error: Error) => unknown;
}

/**
 * The application layer's platform on a simulated machine, for one life of its process. Its timers are jobs of that
 * process: they wait while it is paused.
 */
export class MachinePlatform implements Platform {
  readonly gossip: Gossip;
  readonly id: number;
  readonly address: string;
  readonly join: readonly string[];
  /** A simulated machine keeps its bootstrap addresses by itself (`host.persistAddresses`). */
  readonly remembered: readonly string[];
  readonly hasFixedPort: boolean;
  readonly isLegacy = false;
  readonly hasFixedOverlay: boolean;
  readonly founds: boolean;
  readonly timing: Timing;
  readonly tieBreaker: number;
  readonly clusterId: Uint8Array;
  readonly describe: () => void;
  readonly #options: MachinePlatformOptions;
  /** What ends the run, once something does. */
  #end: { readonly thrown: unknown } | null = null;

  constructor(options: MachinePlatformOptions) {
    const { node } = options;
    this.#options = options;
    this.gossip = node.gossip;
    this.id = node.id;
    this.address = node.options.address;
    this.join = node.joinAddresses;
    this.remembered = node.options.storage?.read() ?? [];
    this.hasFixedOverlay = options.hasFixedOverlay;
    // A fixed overlay has no search for a cluster, so only a restarted node has to wait for its links.
    this.hasFixedPort = !options.hasFixedOverlay || options.machine.life > 1;
    this.founds = options.founds;
    this.timing = options.timing;
    this.tieBreaker = node.id;
    this.clusterId = node.options.clusterId;
    this.describe = options.describe;
  }

  wallTime(): Stamp {
    return this.#options.node.wallTime();
  }

  elapsed(): number {
    return this.#options.node.elapsed();
  }

  random(): number {
    return this.#options.random.uniform();
  }

  after(delay: Duration, action: () => void): Cancel {
    const { node } = this.#options;
    // No run lasts that long, but a time to live may.
    if (node.scheduler.now + delay > Number.MAX_SAFE_INTEGER) return () => {};
    // The job may be waiting for the processor when the timer is cancelled.
    let pending: (() => void) | null = action;
    const timer = node.scheduler.schedule(Math.round(delay), () => node.wakeUp(() => pending?.()), node.id);
    return () => {
      pending = null;
      timer.cancel();
    };
  }

  isGuest(): boolean {
    return this.#options.isGuest;
  }

  founders(): readonly string[] {
    return this.#options.founders();
  }

  doubt(): string | null {
    return !this.founds && this.#options.awaitsFounder() ? "the first node is still looking for the cluster" : null;
  }

  dial(address: string): void {
    if (!this.#options.hasFixedOverlay) this.gossip.connectOnce(address);
  }

  wrote(key: string, { value: { bytes, time }, ttlStamp }: KeyVersion): void {
    const { trace, scheduler } = this.#options.node;
    const isEphemeral = parseOwnership(ttlStamp) !== null;
    trace.wrote(scheduler.now, this.id, { key, time, ttlStamp, isEmpty: !hasData(bytes), isEphemeral });
  }

  ephemeralChanged(key: string, isReadable: boolean): void {
    const { trace, scheduler } = this.#options.node;
    trace.ephemeralChanged(scheduler.now, this.id, key, isReadable);
  }

  publish(info: NewInfo): void {
    try {
      this.gossip.addInfos([info]);
    } catch (thrown) {
      // Probes and memory limits end a run by throwing, which is not the application's error.
      this.#endRun(thrown);
      throw thrown;
    }
  }

  unhandled(error: Error, isFatal: boolean): void {
    if (this.#end !== null) throw this.#end.thrown;
    if (isFatal) this.#endRun(this.#options.failure(error));
    else this.#options.warn(error);
  }

  /** Throws from an event of its own, where no code of the application can catch it. */
  #endRun(thrown: unknown): void {
    this.#end ??= { thrown };
    this.#options.node.scheduler.schedule(0, () => {
      throw thrown;
    });
  }

  awaited(): void {
    this.unhandled(new Error(noPromises), true);
  }

  exit(done: () => void): void {
    this.after(0, () => {
      const { machine, node } = this.#options;
      done();
      // Not from within a job of the process that ends.
      node.scheduler.schedule(0, () => machine.hold("down", true), node.id);
    });
  }

  admitted(): void {
    if (!this.isGuest()) this.describe();
  }

  // The world gives out ids.

  foreignOwner(): null {
    return null;
  }

  lastFailure(): null {
    return null;
  }

  warn(): void {}

  remember(): void {}
}

const noPromises =
  "the application or one of its callbacks is async, and would resume only after the run; use node.ready().then(…), host.after and host.every";
