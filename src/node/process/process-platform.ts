import { setTimeout as sleep } from "node:timers/promises";
import type { Gossip } from "../../gossip/gossip.ts";
import { clusterIdKey, nodeKey } from "../../gossip/keys.ts";
import type { NewInfo } from "../../gossip/node-services.ts";
import { parseNode } from "../../gossip/peers/address-book.ts";
import { nanosecondsSince1970, type Stamp } from "../../gossip/stamp.ts";
import { hasData, valueData } from "../../gossip/wire/checksum.ts";
import type { NodeDescriptor } from "../../gossip/wire/descriptors.ts";
import type { Duration } from "../../kernel/time.ts";
import type { Cancel } from "../app/interface.ts";
import type { Platform, Timing } from "../app/platform.ts";
import type { NetworkNode } from "../grpc/network-node.ts";
import type { AddressFile } from "./address-file.ts";
import { isForeignNode, ownDescriptor } from "./own-descriptor.ts";
import { hashedId, type RealNodeSettings } from "./settings.ts";

export interface ProcessParts {
  readonly network: NetworkNode;
  readonly file: AddressFile | null;
  readonly lastFailure: () => string | null;
  /** Takes a failure that does not stop the node. */
  readonly report: (error: unknown) => void;
}

/** The application layer's platform in a process: a core on a real network, the machine's clocks, and a file. */
export class ProcessPlatform implements Platform {
  readonly gossip: Gossip;
  id: number;
  readonly address: string;
  readonly join: readonly string[];
  readonly remembered: readonly string[];
  readonly founds: boolean;
  readonly timing: Timing;
  /** The clock has nanoseconds, so no two show the same. */
  readonly tieBreaker = 0;
  readonly clusterId: Uint8Array;
  readonly after = processTimer;
  readonly random: () => number;
  readonly lastFailure: () => string | null;
  readonly #settings: RealNodeSettings;
  readonly #parts: ProcessParts;
  readonly #startedAt: bigint;
  #isGuest = false;

  /** Starts the core. */
  constructor(settings: RealNodeSettings, parts: ProcessParts) {
    const { gossip, address } = parts.network;
    const { join, id } = settings;
    this.#settings = settings;
    this.#parts = parts;
    this.gossip = gossip;
    this.address = address;
    this.join = join;
    this.remembered = parts.file?.addresses ?? [];
    this.founds = join.length === 0 || (settings.isSeedIfListed && join.includes(address));
    this.timing = settings.timing;
    this.clusterId = settings.clusterId;
    this.random = settings.uniform;
    this.lastFailure = parts.lastFailure;
    this.#startedAt = nanosecondsSince1970(this.wallTime());
    this.id = typeof id === "function" ? 0 : (id ?? hashedId(address));
    // A given id may be a live node's. The core uses its id at once, so it dials without one until that is known.
    if (id === null) gossip.assignId(this.id);
    gossip.registerCallback(/^(?:node:|cluster-id$)/, (key, rawBytes) => this.#learn(key, rawBytes));
    gossip.start([...new Set([...join, ...this.remembered])].filter((other) => other !== address));
  }

  get descriptor(): NodeDescriptor {
    const { release, locality } = this.#settings;
    const { address, id } = this;
    return ownDescriptor(release, { nodeId: id, address, locality, startedAt: this.#startedAt });
  }

  wallTime(): Stamp {
    return this.#parts.network.environment.wallTime();
  }

  elapsed(): number {
    return this.#parts.network.environment.elapsed();
  }

  isGuest(): boolean {
    return this.#isGuest;
  }

  foreignOwner(): string | null {
    const stored = this.gossip.store.get(nodeKey(this.id));
    const descriptor = stored === undefined ? null : parseNode(stored.value.bytes);
    return descriptor !== null && isForeignNode(descriptor) ? descriptor.address : null;
  }

  admitted(): void {
    const { id } = this.#settings;
    if (typeof id === "function") this.id = id(this.gossip, hashedId(this.address));
    this.gossip.assignId(this.id);
    this.describe();
  }

  /**
   * The core has hung up on what it took for itself. Two nodes without ids always do, and would wait for each other for
   * ever.
   */
  metLoopback(): void {
    this.gossip.assignId(this.id);
  }

  publish(info: NewInfo): void {
    this.gossip.addInfos([info]);
  }

  describe(): void {
    this.gossip.setNodeDescriptor(this.descriptor);
  }

  dial(address: string): void {
    this.gossip.connectOnce(address);
  }

  remember(addresses: readonly string[]): void {
    try {
      this.#parts.file?.write(addresses);
    } catch (error) {
      this.#parts.report(error);
    }
  }

  unhandled(error: Error): void {
    process.emitWarning(error.message, { type: "GossipWarning", detail: error.stack ?? "" });
  }

  awaited(promise: Promise<unknown>, report: (error: unknown) => void): void {
    promise.catch(report);
  }

  exit(done: () => void): void {
    void this.#close().then(done);
  }

  async #close(): Promise<void> {
    // Two waits, so that even in a busy process the senders have had their turn between them.
    await sleep(this.#settings.protocol.batchDelay / 1e6 + flushTime);
    await sleep(flushTime);
    await this.#parts.network.stop();
  }

  #learn(key: string, rawBytes: Uint8Array): void {
    if (key === clusterIdKey) {
      // CockroachDB's nodes give their cluster's id when they dial, and the core refuses any that is not its own.
      const id = hasData(rawBytes) ? valueData(rawBytes) : null;
      if (id?.length === this.clusterId.length && this.clusterId.every((byte) => byte === 0)) this.clusterId.set(id);
      return;
    }
    const descriptor = parseNode(rawBytes);
    this.#isGuest ||= descriptor !== null && isForeignNode(descriptor);
  }
}

/** Milliseconds. */
const flushTime = 15;

/** The longest timeout of Node.js, in milliseconds. */
const longest = 2 ** 31 - 1;

/** A timeout of any length. */
function processTimer(delay: Duration, action: () => void): Cancel {
  let timer: NodeJS.Timeout;
  const wait = (milliseconds: number): void => {
    timer = setTimeout(
      milliseconds > longest ? () => wait(milliseconds - longest) : action,
      Math.min(milliseconds, longest),
    );
  };
  wait(Math.ceil(delay / 1e6));
  return () => clearTimeout(timer);
}
