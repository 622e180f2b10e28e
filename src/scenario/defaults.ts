/** The defaults of a scenario, written as in a scenario file, each with its reason. */
export const defaults = {
  /** Fixed, so that everybody sees the same run. */
  seed: 1,
  /**
   * Longer than every timer of the protocol that opens or refuses a connection (stall 2 s, bootstrap 1 s, a failed dial
   * backs off 1 s).
   */
  settle: "5 s",
  /** The usual meaning of a number of nodes and a list of sites. */
  placement: "even",
  /** As a cluster is started by hand: every node is told the address of the first. */
  join: "first",
  /** As in CockroachDB. */
  overlay: "self-organizing",
  /** A binary tree, the usual meaning of a tree. */
  treeChildren: 2,
  /** Even, so that such a graph exists for any number of nodes, and near the three to four peers of CockroachDB. */
  overlayDegree: 4,
  /** Enough for short paths, while most neighbours stay (Watts and Strogatz 1998). */
  overlayRewired: "10 %",
  /** A mean degree of 4, as in the other random shapes. */
  scaleFreeLinks: 2,
  /** Fixed, so that all runs of a scenario have the same overlay. */
  overlaySeed: 1,
  /** Otherwise the second that a node waits after dialling too early would hide the differences between shapes. */
  overlayStart: { ids: "at-start", listen: "early" },
  /** Programs started by one script are not up in the same instant. */
  startWithin: "100 ms",
  /** The usual case. */
  startAs: "new",
  /** Joining a cluster means to ask it for an id. */
  startIds: "round-trip",
  /** CockroachDB leaves the node's own address out of its join list. */
  dialSelf: false,
  /** A program that is not up yet cannot be reached. */
  listen: "at-start",
  /** Nodes do not wait for each other. */
  startOrder: "any",
  /** As in CockroachDB. */
  descriptors: true,
  /** Name of the only site of a network that has but one. */
  siteName: "site",
  /** Light in glass fibre, whose refractive index is 1.5. */
  propagation: "200 km/ms",
  /** Two hosts of one data centre, or of two in the same city: 20 km of fibre. */
  within: "0.1 ms",
  /** What ping measures, and providers publish. */
  /** A network's drawing shows such a node among those that it is linked to. */
  missing: "neighbours",
  /** Fixed, so that all runs of a scenario have the same sites. */
  sitesSeed: 1,
  /** A packet through the kernel and back to a program on the same machine. */
  loopback: "20 us",
  /** Without jitter, results show the latencies that the scenario states. */
  networkJitter: "none",
  /** No packet outruns light, which takes half the time that a path usually does. */
  minJitter: "50 %",
  /** A network works unless the scenario says otherwise. */
  loss: "0 %",
  /** Simulations study the protocol unless a scenario limits the capacity. */
  bandwidth: "unlimited",
  /** What CockroachDB runs over. */
  transport: "grpc",
  /**
   * Compressing makes a run several times slower, and does not change payload bytes.
   */
  compression: "none",
  /** Everything that CockroachDB puts on the wire. */
  counted: true,
  /** Within a region the round trips of slow start take less time than hosts spend on the message. */
  congestionWindow: "distant",
  /** CockroachDB's RPC heartbeat timeout. */
  silence: "6 s",
  /** gRPC's write quota of one stream. */
  writeQuota: "64 KiB",
  /**
   * Processing costs are calibrated on a recorded join of 27 CockroachDB nodes, Go's runtime included (docs/model.md).
   */
  processing: {
    message: "60 us",
    info: "4 us",
    wakeUp: "0 us",
    wakeDelay: "0 us",
    stream: "0 us",
    streamSpread: "0 %",
  },
  /** A node is a machine of its own. */
  processor: "own",
  /** The simplest order. scenarios/reference says what Go's changes. */
  order: "arrival",
  /** 3 of 209 refused streams in a recording of CockroachDB. */
  receiverFirst: "1.4 %",
  /** CockroachDB's stores keep them. */
  persistAddresses: true,
  /** The release that was compared with recordings. */
  preset: "cockroach-2.1",
  /** From the start of the run. */
  publishAt: "0 s",
  /** Times in a recording count from the start of the run. */
  replayAt: "0 s",
  /** The given moment is meant exactly. */
  publishPhase: "fixed",
  /** An application's timer is exact unless the scenario says otherwise. */
  publishJitter: "0 %",
  /** A shutdown without a drain. */
  drain: "0 s",
  /**
   * CockroachDB's manual: one node at a time, and a minute between a node's return and the next. The rest is what a
   * restart of a service takes.
   */
  upgrade: { each: "75 s", drain: "5 s", restart: "10 s" },
  /** The others need a node to reconnect to. */
  keep: 1,
  /** The harder case for the other nodes. */
  churnBy: "crash",
  /** From the start of the run. */
  churnAt: "0 s",
  /** Fine enough to see the timers of a few seconds, coarse enough to read, and in long runs few enough to keep. */
  bin: "auto",
  /** An expectation is met when every run meets it. */
  over: "worst",
  /** The usual meaning of a range. */
  sweepScale: "linear",
  /** A fixed seed keeps the points when the sweep is resumed. */
  sampleSeed: 1,
} as const;
