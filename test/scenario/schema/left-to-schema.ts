const under = (parent: string, keys: string) => keys.split(" ").map((key) => `${parent}.${key}`);

const calibration = [
  ...under("cluster.start", "ids connections replicas dialSelf listen order"),
  ...under("network", "loopback keepalive connectTimeout writeQuota slowStartAfterIdle"),
  ...under("network.transport", "headers acknowledgements handshakes heartbeats"),
  ...under("host", "processor order callbacks receiverFirst refusedSends"),
  ...under("host.processing", "wakeUp wakeDelay stream streamSpread"),
];

const fileGuessing = [
  ...under("cluster.overlay", "format header ends column unit values"),
  ...under("network.sites", "format header ends column unit values decimal layout"),
  ...under("network.sites", "propagation missing weightUnit component"),
];

const backgroundTraffic = [
  ...under("workload[].use", "sentinelTtl rangeReplicas leaseDuration livenessTakeover nodeSize storeSize"),
  ...under("workload[].use", "rangesPerStore storeChangeInterval storeChangeRule storeChangeShare minStoreChanges"),
  ...under("workload[].use", "maxStoreChanges storeSpacing storeQueries storeQueriesSpread systemConfig"),
  ...under("workload[].use", "tableStatistics tables distsqlVersion removedNodes droppedTables"),
];

const rarelyUsed = [
  ...under("cluster", "scale autoSentinel"),
  ...under("cluster.join", "dns file"),
  ...under("cluster.groups[].protocol", "policy"),
  ...under("network", "reroute congestionWindow"),
  ...under("workload[]", "infos appKeys of"),
  ...under("faults[]", "memory"),
  ...under("faults[].upgrade", "policy"),
  ...under("faults[].churn", "keep"),
  ...under("faults[].degrade", "duplicate"),
  ...under("measure.gauges.NAME", "absoluteTolerance nodes"),
  ...under("measure", "bin"),
  ...under("sweep", "sample"),
  ...under("explore", "recovery"),
  ...under("cluster.groups[]", "cluster"),
  ...under("network.sites.generate", "random-regular erdos-renyi watts-strogatz barabasi-albert regions"),
  ...under("network.jitter", "spread sigma deviation least share shape file"),
  // CockroachDB's
  ...under("protocol", "resend identity startMarkers firstSend emptyFirstReply clientsTtl jitter tightenInterval"),
  ...under("protocol", "callbacks callbackWorkers dialBreaker clientsInterval stallInterval bootstrapInterval"),
  // memberlist's
  ...under(
    "protocol",
    "labelSize joinRetryInterval release delegate joinAt joinWithin joinAttempts maxJoinBackoff reconnectTimeout",
  ),
  ...under(
    "protocol",
    "leavePropagateDelay packetTransport maxConcurrentWrites acquireWriterTimeout packetDialTimeout",
  ),
];

/** The fields that the reference only names, and that the JSON Schema alone describes. */
export const leftToSchema = new Set([...calibration, ...fileGuessing, ...backgroundTraffic, ...rarelyUsed]);
