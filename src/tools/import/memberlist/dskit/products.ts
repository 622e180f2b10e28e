import type { MemberlistOptions } from "../../../../protocols/memberlist/options.ts";

// The defaults of each product, from its source as of 2026.

export interface RingDefaults {
  readonly tokens: number;
  readonly seconds: number;
  /** What the files must say for the ring to be gossiped: that it is switched on, or that memberlist stores it. */
  readonly needs?: readonly ("enabled" | "store")[];
}

export interface DskitProduct {
  readonly name: string;
  /** Where they differ from the preset `dskit`, as a scenario writes them. */
  readonly options: Readonly<Partial<Record<keyof MemberlistOptions, string>>>;
  /** A target of the same name joins each. */
  readonly rings: Readonly<Record<string, RingDefaults>>;
  /** The other targets that gossip, with the rings that they join. */
  readonly targets: Readonly<Record<string, readonly string[]>>;
}

const ring = (tokens: number, seconds: number, ...needs: ("enabled" | "store")[]): RingDefaults => ({
  tokens,
  seconds,
  needs,
});

const mimir: DskitProduct = {
  name: "Mimir",
  options: { packetDialTimeout: "500 ms", maxConcurrentWrites: "5", acquireWriterTimeout: "1 s" },
  rings: {
    ingester: ring(128, 15),
    distributor: ring(1, 15),
    store_gateway: ring(512, 15),
    compactor: ring(512, 15),
    ruler: ring(128, 15),
    alertmanager: ring(128, 15),
    // Only the newest releases have this ring.
    querier: ring(1, 15, "store"),
  },
  targets: {
    all: ["ingester", "distributor", "store_gateway", "compactor", "ruler"],
    write: ["ingester", "distributor"],
    read: [],
    backend: ["store_gateway", "compactor", "ruler", "alertmanager"],
    ruler_querier: [],
  },
};

const lokiWrite = ["ingester", "distributor", "pattern_ingester"];
const lokiBackend = ["compactor", "ruler", "index_gateway", "query_scheduler"];

const loki: DskitProduct = {
  name: "Loki",
  options: {},
  rings: {
    ingester: ring(128, 5),
    distributor: ring(1, 5),
    compactor: ring(1, 15),
    ruler: ring(128, 5, "enabled"),
    index_gateway: ring(128, 15, "enabled"),
    query_scheduler: ring(1, 15, "enabled"),
    pattern_ingester: ring(128, 5, "enabled"),
  },
  targets: {
    all: [...lokiWrite, ...lokiBackend],
    single_binary: [...lokiWrite, ...lokiBackend],
    write: lokiWrite,
    read: [],
    backend: lokiBackend,
    querier: [],
    query_frontend: [],
    bloom_gateway: [],
    bloom_planner: [],
    bloom_builder: [],
  },
};

const tempo: DskitProduct = {
  name: "Tempo",
  options: { retransmitMult: "2", gossipInterval: "1 s", gossipNodes: "2", compression: "false" },
  rings: {
    ingester: ring(128, 5),
    distributor: ring(1, 5, "enabled"),
    compactor: ring(512, 5, "store"),
    backend_worker: ring(512, 5, "store"),
    metrics_generator: ring(256, 5),
    live_store: ring(0, 5),
  },
  targets: {
    all: ["ingester", "distributor", "compactor"],
    scalable_single_binary: ["ingester", "distributor", "compactor"],
    querier: [],
    block_builder: [],
  },
};

/**
 * Live stores replace the ingesters, and backend workers the compactors. Generators only watch the partition ring, and
 * the single binary keeps its rings in memory.
 */
export const tempo3: DskitProduct = {
  name: "Tempo",
  options: tempo.options,
  rings: { live_store: ring(0, 5), distributor: ring(1, 5, "enabled"), backend_worker: ring(512, 5, "store") },
  targets: { querier: [], block_builder: [], metrics_generator: [], metrics_generator_no_local_blocks: [] },
};

const cortex: DskitProduct = {
  name: "Cortex",
  options: { tcpTimeout: "10 s", packetDialTimeout: "5 s", maxConcurrentWrites: "0", disableTcpPings: "false" },
  rings: {
    ingester: ring(128, 5),
    distributor: ring(1, 5, "enabled", "store"),
    store_gateway: ring(512, 15, "enabled", "store"),
    compactor: ring(512, 5, "enabled", "store"),
    ruler: ring(128, 5, "enabled", "store"),
    alertmanager: ring(128, 15, "enabled", "store"),
  },
  targets: { all: ["ingester", "distributor", "store_gateway", "compactor", "ruler"], querier: [] },
};

const dskit: DskitProduct = {
  name: "dskit (Mimir, Loki, Tempo)",
  options: {},
  rings: {
    ingester: ring(128, 5),
    distributor: ring(1, 5),
    compactor: ring(512, 5, "store"),
    ruler: ring(128, 5, "store"),
  },
  targets: { all: ["ingester", "distributor"], querier: [] },
};

export const dskitProducts = { mimir, loki, tempo, cortex, dskit };

/** The rings that a target may join; undefined if it does not gossip. */
export function ringsOf({ rings, targets }: DskitProduct, target: string): readonly string[] | undefined {
  if (Object.hasOwn(rings, target)) return [target];
  if (/^memberlist_(?:kv|bridge)$/.test(target)) return [];
  return Object.hasOwn(targets, target) ? targets[target] : undefined;
}
