import type { BackgroundOptions } from "./background-options.ts";
import type { GossipOptions } from "./options.ts";

const second = 1_000_000_000;
const minute = 60 * second;
const hour = 60 * minute;
const off = Number.POSITIVE_INFINITY;

/**
 * How sure a difference between releases is. A: read in the code of that time. B: stated by the change that made it. C:
 * inferred, as from dates or from the releases before and after.
 */
export type Certainty = "A" | "B" | "C";

/**
 * A new value, how sure it is that this release brought it, and the source: a change of cockroachdb/cockroach where it
 * has a number.
 */
export type ReleaseChange<Value> = readonly [to: Value, sure: Certainty, source: string];

type Changes<Options> = { readonly [Name in keyof Options]?: ReleaseChange<Options[Name]> };

interface Step {
  /** The releases that behave like this one. */
  readonly covers: string;
  /** Patches that differ, in Markdown. */
  readonly note?: string;
  readonly protocol?: Changes<GossipOptions>;
  readonly background?: Changes<BackgroundOptions>;
  readonly connections?: Changes<ConnectionTimers>;
}

/**
 * The timers of the RPC layer, in nanoseconds. In a scenario they are the defaults of the network, by the cluster's
 * preset.
 */
export interface ConnectionTimers {
  /** How often the side that dialled pings the other. */
  readonly heartbeat: number;
  readonly connectTimeout: number;
}

const firstTimers: ConnectionTimers = { heartbeat: 3 * second, connectTimeout: 6 * second };

const firstProtocol: GossipOptions = {
  maxHops: 5,
  minPeers: 3,
  peersRoot: 4,
  resend: "replace",
  highWaterStamps: "full",
  identity: "every-request",
  startMarkers: false,
  firstSend: "at-once",
  emptyFirstReply: false,
  clientsInterval: off,
  clientsTtl: 4 * second,
  stallInterval: 30 * second,
  bootstrapInterval: second,
  cullInterval: minute,
  jitter: 0.25,
  batchDelay: 0,
  tightenInterval: 0,
  incomingSlack: 0,
  callbacks: "all",
  callbackWorkers: "one",
  dialBreaker: true,
  dialect: "v1",
  deletesOnGet: true,
  ownMayBeDistant: true,
  ratchetsClock: false,
  stallsAlone: true,
  redrawsIntervals: false,
  descriptorTtl: hour,
  descriptorFields: "2.0",
  addressReuse: "erase",
};

const firstBackground: BackgroundOptions = {
  sentinelTtl: 2 * minute,
  rangeReplicas: 5,
  leaseDuration: 9 * second,
  livenessTakeover: "changed",
  nodeSize: 0,
  storesPerNode: 1,
  storeSize: 234,
  storeInterval: minute,
  rangesPerStore: 1000,
  storeChangeInterval: off,
  storeChangeShare: 0.01,
  minStoreChanges: 1,
  maxStoreChanges: 3,
  storeSpacing: 0,
  storeQueries: 0,
  storeQueriesSpread: 0.5,
  systemConfig: 2048,
  tableStatistics: null,
  tables: 100,
  distsqlVersion: true,
  removedNodes: 0,
  droppedTables: 0,
};

/**
 * The releases, oldest first, each as what it changed over the one before. Nothing else in the program asks for a
 * version: what differs between releases is an option. src/gossip/PROTOCOL.md lists this table.
 *
 * Rules: F.
 */
export const steps = {
  "cockroach-1.0": { covers: "1.0 to 1.1" },
  "cockroach-2.0": {
    covers: "2.0",
    protocol: {
      peersRoot: [3, "A", "code of 2.0"],
      dialect: ["v2", "A", "code of 2.0"],
    },
  },
  "cockroach-2.1": {
    covers: "2.1",
    note: "Patches from 2.1.5 on have `livenessTakeover: all`.",
    protocol: {
      resend: ["ratchet", "A", "#30106"],
      startMarkers: [true, "A", "code of 2.1"],
      firstSend: ["after-reply", "A", "code of 2.1"],
      emptyFirstReply: [true, "A", "code of 2.1"],
      clientsInterval: [2 * second, "A", "code of 2.1"],
      stallInterval: [2 * second, "A", "code of 2.1"],
      callbacks: ["changed-or-redundant", "A", "code of 2.1"],
      deletesOnGet: [false, "A", "code of 2.1"],
      ownMayBeDistant: [false, "A", "code of 2.1"],
      ratchetsClock: [true, "A", "code of 2.1"],
      stallsAlone: [false, "A", "code of 2.1"],
      redrawsIntervals: [true, "A", "code of 2.1"],
      descriptorTtl: [2 * hour, "A", "code of 2.1"],
      descriptorFields: ["2.1", "A", "code of 2.1"],
    },
    background: {
      sentinelTtl: [4.5 * second, "A", "code of 2.1"],
      storeSize: [261, "A", "computed from the fields of 2.1"],
      tableStatistics: [off, "A", "code of 2.1"],
    },
  },
  "cockroach-19.1": {
    covers: "19.1",
    protocol: { addressReuse: ["keep", "A", "commit 5bce267fc1, also in 2.1.4"] },
    background: { livenessTakeover: ["all", "A", "replica_gossip.go of 2019"] },
  },
  "cockroach-19.2": {
    covers: "19.2 to 21.1",
    protocol: { descriptorFields: ["19.2", "A", "SQL address of 2019-08"] },
    background: { storeSize: [300, "C", "computed from the fields of 19.2"] },
  },
  "cockroach-21.2": {
    covers: "21.2",
    protocol: { dialsUnresolved: ["bootstrap", "B", "#70038, #70135"] },
    background: { tableStatistics: [null, "B", "#85494"] },
  },
  "cockroach-22.1": {
    covers: "22.1",
    protocol: { descriptorFields: ["22.1", "C", "HTTP address, between 21.2 and 22.1"] },
    background: {
      storeSize: [450, "C", "computed from the fields of 22.1"],
      systemConfig: [null, "B", "#76279"],
    },
  },
  "cockroach-22.2": {
    covers: "22.2",
    note: "Patches from 22.2.2 on have `clientsInterval: off` (#94074).",
    background: {
      storeInterval: [10 * second, "B", "#83808"],
      storeChangeShare: [0.05, "B", "code before #93555"],
      minStoreChanges: [10, "B", "code before #93555"],
      maxStoreChanges: [1_000_000, "B", "code before #93555"],
    },
  },
  "cockroach-23.1": {
    covers: "23.1 to 23.2",
    note: "23.2 has `dialBreaker: probe` (#110892).",
    protocol: {
      clientsInterval: [off, "B", "#89613"],
      tightenInterval: [second, "C", "#88472"],
      dialsUnresolved: ["all", "B", "#95426"],
    },
    connections: {
      heartbeat: [second, "C", "base/config.go of later releases"],
      connectTimeout: [4 * second, "C", "base/config.go of later releases"],
    },
    background: {
      sentinelTtl: [6 * second, "B", "#133159"],
      leaseDuration: [6 * second, "B", "#91947"],
      storeSize: [700, "C", "estimated; the project says about 1 KB (#117393)"],
      storeChangeRule: ["net", "A", "#93555, store_gossip.go"],
      minStoreChanges: [5, "B", "#93555"],
    },
  },
  "cockroach-24.1": {
    covers: "24.1 to 24.2",
    protocol: { dialBreaker: ["probe", "A", "#110892, rpc/peer.go; its effect was not observed"] },
    note: "Patches from 23.1.30, 23.2.17, 24.1.8 and 24.2.6 on have `stallInterval: 1 s` and `sentinelTtl: 3 s` (#134600).",
    background: {
      storeChangeShare: [0.1, "B", "#125276"],
      storeSpacing: [2 * second, "B", "#125276"],
    },
  },
  "cockroach-24.3": {
    covers: "24.3 to 25.2",
    note: "24.3.0 still has `stallInterval: 2 s` and `sentinelTtl: 6 s`. Patches from 25.2.6 on have `batchDelay: 10 ms` (#152456).",
    protocol: {
      highWaterStamps: ["delta", "C", "#126892"],
      stallInterval: [second, "B", "#133300"],
    },
    background: {
      sentinelTtl: [3 * second, "B", "#133300"],
      distsqlVersion: [false, "B", "#123894"],
    },
  },
  "cockroach-25.4": {
    covers: "25.3 to 26.1",
    protocol: {
      batchDelay: [second / 100, "B", "#144187"],
      callbackWorkers: ["per-registration", "A", "#144557"],
    },
  },
} as const satisfies Record<string, Step>;

/** `greatdb` is CockroachDB's gossip of March 2017 to August 2018, and so the same as 2.0. */
export type Release = keyof typeof steps | "greatdb";

/** Newest first. */
export const releaseNames = [...Object.keys(steps).reverse(), "greatdb"] as readonly string[] as readonly [
  Release,
  ...Release[],
];

/** The protocol of each release. */
export const releases = eachRelease(firstProtocol, ({ protocol }) => protocol);

/** What the nodes of each release publish by themselves. */
export const backgrounds = eachRelease(firstBackground, ({ background }) => background);

/** The timers of each release's connections. */
export const connectionTimers = eachRelease(firstTimers, ({ connections }) => connections);

function eachRelease<Options extends object>(
  first: Options,
  changesOf: (step: Step) => Changes<Options> | undefined,
): Readonly<Record<Release, Options>> {
  let options = first;
  const found = new Map<string, Options>();
  for (const [release, step] of Object.entries(steps)) {
    const changes = Object.entries<ReleaseChange<unknown> | undefined>(changesOf(step) ?? {});
    options = { ...options, ...Object.fromEntries(changes.map(([name, change]) => [name, change?.[0]])) };
    found.set(release, options);
  }
  return Object.fromEntries(
    releaseNames.map((name) => [name, found.get(name) ?? found.get("cockroach-2.0")]),
  ) as Record<Release, Options>;
}

/** The options of another release, of which those stay that were set to something else than the present one's. */
export function changeRelease<Options extends object>(options: Options, from: Options, to: Options): Options {
  const own = Object.entries(options).filter(([name, value]) => value !== from[name as keyof Options]);
  // An option that only the present release has goes with it; keys keep their order.
  const kept = Object.entries(options).filter(([name]) => name in to || !(name in from));
  return { ...Object.fromEntries(kept), ...to, ...Object.fromEntries(own) };
}

/** How often a client of that release pings a server, in nanoseconds. */
export function pingIntervalOf(release: Release): number {
  return connectionTimers[release].heartbeat;
}
