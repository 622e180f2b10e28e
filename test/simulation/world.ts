import { CockroachNode } from "../../src/cockroach/node.ts";
import type { Gossip } from "../../src/gossip/gossip.ts";
import type { BootstrapStorage } from "../../src/gossip/peers/bootstrap-addresses.ts";
import type { GossipOptions } from "../../src/gossip/releases/options.ts";
import { Records } from "../../src/gossip/store/records/records.ts";
import { Random } from "../../src/kernel/random.ts";
import { Scheduler } from "../../src/kernel/scheduler.ts";
import type { Endpoint } from "../../src/network/endpoint.ts";
import { Topology } from "../../src/network/fabric/topology.ts";
import { Network } from "../../src/network/network.ts";
import { overheadOf } from "../../src/network/tcp/overhead.ts";
import { SingleCore } from "../../src/simulation/processor.ts";
import { ArrivalOrder } from "../../src/simulation/run-queue.ts";
import { fanOut, type Probe } from "../../src/simulation/trace.ts";
import { descriptor, v21 } from "../gossip/support.ts";
import { BareProcess } from "./bare-process.ts";
import { second } from "./support.ts";

export const addressOf = (id: number) => `node${id}:26257`;

export const nothing = new Uint8Array();

/** Whoever has a sentinel and a connection is not stalled, and dials nobody. */
export const contented = (gossip: Gossip) => gossip.addInfo("sentinel", nothing, 0);

export interface NodeStart {
  /** The ids of the nodes that it is told of. */
  readonly join?: readonly number[];
  readonly options?: Partial<GossipOptions>;
  readonly clusterId?: Uint8Array;
  /** Where an address leads to for this node, given where it leads to by itself. */
  readonly resolve?: (address: string, endpoint: Endpoint | null) => Endpoint | null;
  /** Done before the node looks for anybody. */
  readonly before?: (gossip: Gossip) => void;
  readonly storage?: BootstrapStorage;
  /** Does it publish its descriptor? It does unless told otherwise. */
  readonly describes?: boolean;
}

type Adjustable = { -readonly [K in keyof GossipOptions]: GossipOptions[K] };

/** Nodes on a virtual network, each started, stopped and reached into by hand: for what no scenario file can say. */
export class TestWorld {
  readonly scheduler = new Scheduler();
  readonly records = new Records({ isChecked: true });
  readonly hosts = new Map<number, CockroachNode>();
  readonly #random: Random;
  readonly #network: Network;
  readonly #trace;
  readonly #endpoints = new Map<string, Endpoint>();
  readonly #processes = new Map<number, BareProcess>();
  readonly #lives = new Map<number, number>();
  readonly #options = new Map<number, Adjustable>();

  constructor(options: { latency: number; probes?: readonly Probe[]; seed?: number }) {
    const { latency, probes = [], seed = 1 } = options;
    this.#random = new Random(`seed ${seed}`);
    this.#trace = fanOut(probes);
    this.#network = new Network({
      scheduler: this.scheduler,
      random: this.#random,
      topology: new Topology({ siteCount: 1, latency: [latency], loopback: latency, jitter: null }),
      overhead: overheadOf({ kind: "none" }),
      up: Number.POSITIVE_INFINITY,
      down: Number.POSITIVE_INFINITY,
      heartbeatInterval: 3 * second,
      silence: 6 * second,
      connectTimeout: 6 * second,
      writeQuota: 65_536,
      congestionFrom: Number.POSITIVE_INFINITY,
      observer: null,
    });
  }

  start(id: number, given: NodeStart = {}): Gossip {
    const { join = [], clusterId = new Uint8Array(16), resolve = (_, endpoint) => endpoint, describes = true } = given;
    const life = (this.#lives.get(id) ?? 0) + 1;
    this.#lives.set(id, life);
    const address = addressOf(id);
    const endpoint = this.#endpoints.getOrInsertComputed(address, () => this.#network.attach(id, 0));
    const options = { ...v21, ...given.options };
    this.#options.set(id, options);
    const process = new BareProcess({
      id,
      scheduler: this.scheduler,
      random: this.#random.fork(`node ${id} life ${life}`),
      endpoint,
      settings: {
        processing: { message: 0, info: 0, wakeUp: 0, wakeDelay: 0, stream: 0, streamSpread: 0 },
        processor: "own",
        order: "arrival",
        callbacks: [],
        receiverFirst: 0,
        persistAddresses: false,
      },
      processor: new SingleCore(this.scheduler, new ArrivalOrder()),
      trace: this.#trace,
    });
    this.#processes.set(id, process);
    const host = new CockroachNode(process, {
      records: this.records,
      nodeId: id,
      address,
      clusterId,
      resolve: (target) => resolve(target, this.#endpoints.get(target) ?? null),
      gossip: options,
      storage: given.storage ?? null,
      codec: null,
      compressedLength: null,
      onConnected: () => {},
    });
    this.hosts.set(id, host);
    given.before?.(host.gossip);
    host.listen();
    host.join(join.map(addressOf));
    if (describes) host.gossip.setNodeDescriptor(descriptor(id, address));
    return host.gossip;
  }

  /** Dies without a word. */
  stop(id: number): void {
    this.#processes.get(id)!.crash();
    this.hosts.delete(id);
  }

  gossip(id: number): Gossip {
    return this.hosts.get(id)!.gossip;
  }

  /** The options of a node, to be changed while it runs. */
  options(id: number): Adjustable {
    return this.#options.get(id)!;
  }

  run(duration: number): void {
    this.scheduler.run(this.scheduler.now + duration);
  }

  /** Lets time pass until something is so, looking once a millisecond; returns how long that took, Infinity when it is not so by `limit`. */
  runUntil(isSo: () => boolean, limit: number): number {
    const start = this.scheduler.now;
    while (!isSo()) {
      if (this.scheduler.now - start >= limit) return Number.POSITIVE_INFINITY;
      this.run(1_000_000);
    }
    return this.scheduler.now - start;
  }
}
