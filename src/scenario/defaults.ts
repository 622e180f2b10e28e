/** The defaults of a scenario, written as in a scenario file, each with its reason. */
export const defaults = {
  /** Fixed, so that everybody sees the same run. */
  seed: 1,
  /** Longer than the stall, bootstrap and redial timers. */
  settle: "5 s",
  /** The usual meaning of a number of nodes and a list of sites. */
  placement: "even",
  /** As in a cluster started by hand. */
  join: "first",
  /** As in CockroachDB. */
  overlay: "self-organizing",
  /** Binary is the convention. */
  treeChildren: 2,
  /** Even, so that such a graph exists for any number of nodes, and near the three to four peers of CockroachDB. */
  overlayDegree: 4,
  /** Enough for short paths, while most neighbours stay (Watts and Strogatz 1998). */
  overlayRewired: "10 %",
  /** A mean degree of 4, as in the other random shapes. */
  scaleFreeLinks: 2,
  /** The fewest connections, and at most two hops on each level. */
  overlayLevel: "star",
  /** The least traffic between sites. */
  gateways: 1,
  /** Most connections stay short, and a node outlasts the loss of two neighbours. */
  nearestNeighbours: 3,
  /** Nearest neighbours alone seldom leave their site. */
  randomLinks: 1,
  /** Fixed, so that all runs share one overlay. */
  overlaySeed: 1,
  /** Otherwise the second that a node waits after dialling too early would hide the differences between shapes. */
  overlayStart: { ids: "at-start", listen: "early" },
  /** Real processes never start simultaneously. */
  startWithin: "100 ms",
  /** The usual case. */
  startAs: "new",
  /** Joining a cluster means to ask it for an id. */
  startIds: "round-trip",
  /** CockroachDB skips its own address. */
  dialSelf: false,
  /** A program that is not up yet cannot be reached. */
  listen: "at-start",
  /** Nodes do not wait for each other. */
  startOrder: "any",
  /** As in CockroachDB. */
  descriptors: true,
  /** Every real cluster has a sentinel. */
  autoSentinel: true,
  /** Name of the only site of a network that has but one. */
  siteName: "site",
  /** Light in glass fibre, whose refractive index is 1.5. */
  propagation: "200 km/ms",
  /** Two hosts of one data centre, or of two in the same city: 20 km of fibre. */
  within: "0.1 ms",
  /** Clouds keep the zones of a region within a round trip of about a millisecond. */
  betweenZones: "0.5 ms",
  /** In every version. */
  zoneLocality: "region={region},zone={zone}",
  /** Network maps draw them there. */
  missing: "neighbours",
  /** Fixed, so that all runs of a scenario have the same sites. */
  sitesSeed: 1,
  /** One pass through the kernel. */
  loopback: "20 us",
  /** Results then reflect the stated latencies. */
  networkJitter: "none",
  /** Light takes about half a typical path's latency. */
  minJitter: "50 %",
  /** Faults are opt-in. */
  loss: "0 %",
  /** Isolates the protocol's own behaviour. */
  bandwidth: "unlimited",
  /** What CockroachDB runs over. */
  transport: "grpc",
  /**
   * Compressing makes a run several times slower, and does not change payload bytes.
   */
  compression: "none",
  /** Everything that CockroachDB puts on the wire. */
  counted: true,
  /** On shorter paths, processing dominates. */
  congestionWindow: "distant",
  /** Linux's default. */
  slowStartAfterIdle: true,
  /** CockroachDB's RPC heartbeat timeout. */
  silence: "6 s",
  /** gRPC's write quota. */
  writeQuota: "64 KiB",
  /** Calibrated on a recording (model.md#processors). */
  processing: {
    message: "60 us",
    info: "4 us",
    wakeUp: "0 us",
    wakeDelay: "0 us",
    stream: "0 us",
    streamSpread: "0 %",
  },
  /** Real nodes are separate machines. */
  processor: "own",
  /** The simplest; scenarios/reference shows the difference. */
  order: "arrival",
  /** 3 of 209 refused streams in a recording of CockroachDB. */
  receiverFirst: "1.4 %",
  /** CockroachDB's stores keep them. */
  persistAddresses: true,
  /** The release that was compared with recordings. */
  preset: "cockroach-2.1",
  /** As early as possible. */
  publishAt: "0 s",
  /** From the start of the run. */
  replayAt: "0 s",
  /** Keeps `at` exact. */
  publishPhase: "fixed",
  /** Keeps `every` exact. */
  publishJitter: "0 %",
  /** Draining is opt-in. */
  drain: "0 s",
  /** One restart, plus the minute between nodes that CockroachDB's manual advises. */
  upgrade: { each: "75 s", drain: "5 s", restart: "10 s" },
  /** The others need a node to reconnect to. */
  keep: 1,
  /** The harder case for the other nodes. */
  churnBy: "crash",
  /** From the start of the run. */
  churnAt: "0 s",
  /** Resolves the protocol's timers, yet stays readable and small. */
  bin: "auto",
  /** An expectation is met when every run meets it. */
  over: "worst",
  /** The usual meaning of a range. */
  sweepScale: "linear",
  /** A fixed seed keeps the points when the sweep is resumed. */
  sampleSeed: 1,
} as const;

/**
 * The defaults that a scenario's `version` selects. Each is an ordinary setting that any file can write, so only
 * headings ask for the version after resolution. Files without one are version 1, whose results must never change.
 */
export const defaultsByVersion = {
  1: {
    warmup: undefined,
    sharedPhase: defaults.publishPhase,
    publisher: "first",
    within: undefined,
    overlaySeed: defaults.overlaySeed,
    preset: defaults.preset,
    descriptors: defaults.descriptors,
    locality: undefined,
    partialMatch: "remark",
    nodeOrder: "appearance",
    isNamedByFile: false,
    duration: undefined,
  },
  2: {
    /** Updates that are published while nodes join would time the start-up. */
    warmup: "auto",
    /** Of a repeated key with several publishers and no `at`. In step they share messages, as no real nodes do. */
    sharedPhase: "random",
    /** Of a key without `from`. Node 1 is the star's hub and the tree's root, which would halve their paths. */
    publisher: "last",
    /** Of sites that are only named, as of those from a table or a graph. */
    within: defaults.within,
    /** One graph does not stand for its family. */
    overlaySeed: "run",
    /** Older releases send a stamp for every node in every message. */
    preset: "cockroach-25.4",
    /** A fixed overlay never reads them, and they cost the square of the cluster's size. */
    descriptors: "auto",
    /** With several sites. Real deployments tell their nodes where they are. */
    locality: "region={site}",
    /** If most nodes of a graph are named after sites, the rest are typos, unless `cluster.placement` is written. */
    partialMatch: "error",
    /** Of the nodes of a graph whose names say nothing of their ids or places. */
    nodeOrder: "alphabetical",
    isNamedByFile: true,
    /** Long enough for the updates, the faults and a steady rate. */
    duration: "auto",
  },
} as const;

export type VersionDefaults = (typeof defaultsByVersion)[keyof typeof defaultsByVersion];
