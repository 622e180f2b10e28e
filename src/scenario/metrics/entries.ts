// The catalogue: every metric with all its properties, in the order of reading. A name implies nothing.

import { cockroachKinds } from "../cockroach/metrics.ts";
import { always, distribution, group, metric, type Qualifier } from "./metric.ts";

const anyPart: readonly Qualifier[] = ["keys", "nodes", "window"];
const keysAndWindow: readonly Qualifier[] = ["keys", "window"];
const nodesAndWindow: readonly Qualifier[] = ["nodes", "window"];

const ofVersions = {
  mean: "mean of versions",
  p50: "median version",
  p90: "p90 of versions",
  p99: "p99 of versions",
  max: "slowest version",
};
const ofNodes = { p50: "median node", max: "busiest node" };
const ofAnyNode = { p50: "median node", max: "any node" };

const unpublished = "no info was published";
const undelivered = "no update reached another node";
const notDue = "no update was due at another node";
const uncarried = "no message is known to have carried an update of your keys";
const unsent = "no message was sent";

const asMembership = { family: "membership", needs: ["membership"] } as const;
const asUpdates = { instrument: "spread", isOfUpdates: true } as const;
const asDissemination = {
  ...asUpdates,
  family: "dissemination",
  awaits: "delivery",
  nothing: unpublished,
  isFlatteredByOutage: true,
} as const;
const asSteady = {
  family: "steady",
  qualifiers: ["window"],
  instrument: "steady",
  layer: "payload",
  nothing: "no whole bin follows the start or the last fault",
} as const;
export const asGauges = { needs: ["gauges"], nothing: "no node set a gauge" } as const;
const asRecovery = {
  family: "recovery",
  awaits: "recovery",
  never: "not as before by the end of the run",
  nothing: "no fault ended",
} as const;
const asDetection = {
  family: "detection",
  needs: ["peers"],
  never: "not every live node noticed",
  nothing: "no node went down",
  isFlatteredByOutage: true,
} as const;

const membership = [
  ...group(asMembership, [
    metric("membership.time", "ns", "membership complete", {
      awaits: "milestone",
      cases: "membership",
      bound: "bound.time",
    }),
    ...always([
      metric("membership.share", "share", "membership known at the end", { worse: "lower", showsShortfall: true }),
      metric("membership.lost", "count", "times that membership was lost"),
    ]),
  ]),
  metric("settled.time", "ns", "settled", {
    family: "settling",
    needs: ["peers"],
    awaits: "milestone",
    cases: "settling",
    bound: "bound.time",
  }),
];

/** The percentages of the nodes to which every run times its updates. */
export const usualShares = [50, 90, 99, 99.9, 100] as const;

/** The statistics of the time that updates take to reach a percentage of the nodes. */
export function timesToReach<Percent extends number>(reach: Percent) {
  return distribution(`dissemination.t${reach}`, "ns", `${reach} % of nodes reached`, {
    ...asDissemination,
    qualifiers: anyPart,
    words: ofVersions,
    reach,
    never: `no update reached ${reach} % of the nodes`,
    cases: "arrivals",
    ...(reach === 99 && { byKind: ["p50", "p99", "mean"] }),
    ...(reach === 100 && { bound: "bound.time" }),
  });
}

const interquartileMean = metric("dissemination.t99.iqm", "ns", "99 % of nodes reached, interquartile mean", {
  distribution: "dissemination.t99",
  reach: 99,
  never: "no update reached 99 % of the nodes",
  cases: "arrivals",
  isByKind: true,
});

const spread = group({ qualifiers: anyPart }, [
  metric("dissemination.published", "count", "info versions published", {
    ...asUpdates,
    family: "dissemination",
    worse: "neither",
    qualifiers: keysAndWindow,
    always: true,
    showsShortfall: true,
    showsSilence: true,
  }),
  ...group(asDissemination, [
    ...group({ always: true, showsShortfall: true }, [
      metric("dissemination.complete", "count", "versions that reached every node", { worse: "lower" }),
      metric("dissemination.incomplete", "count", "versions that did not reach every node", { isOfLosses: true }),
      metric("dissemination.deliveries", "count", "deliveries made", { worse: "neither", showsSilence: true }),
    ]),
    metric("dissemination.overtaken", "count", "versions overtaken somewhere", { always: true }),
    metric("dissemination.delivered", "share", "delivery ratio", {
      worse: "lower",
      never: notDue,
      isByKind: true,
      showsShortfall: true,
      isOfLosses: true,
    }),
    ...usualShares.flatMap((reach) => [...timesToReach(reach), ...(reach === 99 ? [interquartileMean] : [])]),
    ...distribution("dissemination.arrival", "ns", "time of the deliveries made", {
      words: { max: "last" },
      never: undelivered,
    }),
    metric("dissemination.completeShare", "share", "complete broadcasts", {
      worse: "lower",
      never: notDue,
      isOfLosses: true,
    }),
    metric("dissemination.late", "share", "deliveries made after the deadline", { never: undelivered }),
  ]),
  ...distribution("catchUp", "ns", "catch-up after a start or restart", {
    ...asUpdates,
    family: "catchUp",
    words: { max: "slowest" },
    nothing: "no node started late or restarted with data to catch up on",
  }),
  ...distribution("age", "ns", "age of what nodes hold", {
    family: "age",
    instrument: "age",
    nothing: "no info was held at the end of a bin",
    isFlatteredByOutage: true,
  }),
]);

const asTraffic = {
  family: "traffic",
  qualifiers: nodesAndWindow,
  instrument: "bytes",
  nothing: "there was no whole bin",
} as const;

const traffic = group({ ...asTraffic, layer: "payload" }, [
  ...always([
    metric("bytes.total", "B", "payload bytes sent", { rate: "steady.bytesPerSecond", bound: "bound.bytes" }),
    metric("bytes.wire", "B", "bytes on the wire", { layer: "wire", rate: "steady.wirePerSecond" }),
    metric("bytes.crossSite", "B", "payload bytes sent between sites", { isBilled: true }),
    metric("bytes.messages", "count", "messages sent"),
    ...group({ partOf: "bytes.total" }, [
      metric("bytes.infos", "B", "infos", { qualifiers: anyPart, instrument: "infos", needs: ["contents"] }),
      metric("bytes.stamps", "B", "high-water stamps", { needs: ["cockroach"] }),
      metric("bytes.identity", "B", "identity", { needs: ["cockroach"] }),
      metric("bytes.envelope", "B", "envelope", { needs: ["contents"] }),
    ]),
    ...distribution("bytes.perNode", "B", "sent per node", { words: ofNodes, rate: "bytes.wirePerSecondPerNode" }),
    ...distribution("bytes.perNodeDown", "B", "received per node", { words: ofNodes }),
  ]),
  metric("bytes.wireRate", "B/s", "rate on the wire", { layer: "wire" }),
  metric("bytes.crossSiteWireRate", "B/s", "rate on the wire between sites", { layer: "wire", isBilled: true }),
  ...distribution("bytes.perLink", "B", "sent from one node to another", { nothing: unsent }),
  ...distribution("bytes.perSitePair", "B", "sent from one site to another, or within one", { nothing: unsent }),
  ...distribution("bytes.perSecond", "B/s", "payload sent, bin by bin"),
  ...distribution("bytes.wirePerSecond", "B/s", "on the wire, bin by bin", { layer: "wire" }),
  ...distribution("bytes.wirePerSecondPerNode", "B/s", "rate on the wire per node", {
    words: ofNodes,
    layer: "wire",
  }),
  metric("bytes.busiestNode", "count", "id of the busiest node", { worse: "neither", nothing: unsent }),
  ...group(
    { always: true, needs: ["cockroach"] },
    cockroachKinds.flatMap((kind) => [
      metric(`bytes.${kind}`, "B", `messages of kind ${kind}`),
      metric(`messages.${kind}`, "count", `messages of kind ${kind}`),
    ]),
  ),
  ...group({ always: true, layer: "wire", partOf: "bytes.wire" }, [
    metric("wire.protobuf", "B", "on the wire: payload"),
    metric("wire.compression", "B", "on the wire: added by compression"),
    metric("wire.framing", "B", "on the wire: framing", { needs: ["cockroach"] }),
    metric("wire.tls", "B", "on the wire: TLS records", { needs: ["cockroach"] }),
    metric("wire.headers", "B", "on the wire: TCP/IP headers"),
    metric("wire.acknowledgements", "B", "on the wire: packets with an acknowledgement only"),
    metric("wire.handshake", "B", "on the wire: handshakes"),
    metric("wire.heartbeat", "B", "on the wire: heartbeats", { needs: ["cockroach"] }),
    metric("wire.retransmitted", "B", "on the wire: retransmitted"),
  ]),
]);

const asCosts = { qualifiers: ["window"], instrument: "costs", needs: ["contents"], nothing: uncarried } as const;

const costs = group(asCosts, [
  ...group({ family: "traffic", layer: "wire" }, [
    ...group({ qualifiers: keysAndWindow, isOfUpdates: true }, [
      metric("bytes.wirePerUpdate", "B", "on the wire per update", { isByKind: true }),
      metric("bytes.crossSiteWirePerUpdate", "B", "on the wire per update, between sites", { isBilled: true }),
      metric("bytes.busiestNodeWirePerUpdate", "B", "on the wire per update, busiest node"),
      metric("bytes.busiestNodeOfUpdates", "count", "id of the busiest node per update", { worse: "neither" }),
    ]),
    metric("bytes.backgroundWireRate", "B/s", "background traffic, on the wire"),
    // Unlike the family `steady`, it has no provisional value.
    metric("steady.backgroundWirePerSecond", "B/s", "steady background traffic, on the wire", {
      nothing: "the background is unknown, or the run is too short for its long-term rate",
    }),
  ]),
  metric("workload.perMinute", "count", "updates a minute in the steady state", {
    worse: "neither",
    nothing: "no updates of your keys recur until the end",
  }),
  metric("workload.recurs", "share", "runs in which updates recur until the end", { worse: "neither" }),
]);

const phases = [
  ...group({ family: "warmup", nothing: "there was no warm-up before the window" }, [
    metric("warmup.bytes", "B", "warm-up, payload", { layer: "payload" }),
    metric("warmup.wire", "B", "warm-up, on the wire", { layer: "wire" }),
    ...group({ worse: "neither" }, [
      metric("warmup.updates", "count", "updates published in the warm-up", { isByKind: true }),
      metric("warmup.recurring", "ratio", "recurring updates in the warm-up over timed ones"),
      metric("warmup.needs", "ns", "end of start-up, if updates were timed before it"),
    ]),
  ]),
  ...group({ needs: ["membership"], layer: "payload", awaits: "milestone", never: "membership was never complete" }, [
    metric("coldStart.bytes", "B", "cold start, payload"),
    metric("coldStart.wire", "B", "cold start, on the wire", { layer: "wire" }),
    metric("coldStart.bytesPerNode", "B", "cold start, per node", { isMeanPerNode: true }),
  ]),
  ...group(asSteady, [
    metric("steady.bytesPerSecond", "B/s", "steady traffic, payload"),
    metric("steady.wirePerSecond", "B/s", "steady traffic, on the wire", { layer: "wire" }),
    metric("steady.bytesPerSecondPerNode", "B/s", "steady traffic, per node", { isMeanPerNode: true }),
    metric("steady.crossSiteBytesPerSecond", "B/s", "steady traffic, between sites", { isBilled: true }),
    metric("steady.crossSiteWirePerSecond", "B/s", "steady traffic, on the wire between sites", {
      layer: "wire",
      isBilled: true,
    }),
    metric("steady.busiestNodeWirePerSecond", "B/s", "steady traffic, on the wire from the busiest node", {
      layer: "wire",
      instrument: "costs",
    }),
    metric("steady.busiestNode", "count", "id of the busiest node in the steady state", {
      worse: "neither",
      instrument: "costs",
      nothing: "no node is clearly the busiest",
    }),
    metric("steady.messagesPerSecond", "count", "steady messages per second"),
  ]),
  metric("beforeFaults.crossSiteWirePerSecond", "B/s", "settled traffic before the faults, on the wire between sites", {
    layer: "wire",
    isBilled: true,
    nothing: "the cluster did not settle before a fault",
  }),
  metric("steady.needs", "ns", "duration needed for a steady rate", { ...asSteady, worse: "neither" }),
];

const counts = group({ qualifiers: nodesAndWindow, instrument: "counts" }, [
  ...group({ needs: ["contents"] }, [
    ...always([
      metric("infos.sent", "count", "infos sent", { qualifiers: anyPart, instrument: "infos" }),
      metric("infos.received", "count", "infos received"),
      metric("infos.refused", "count", "own publications refused", { needs: ["cockroach"] }),
      metric("infos.fresh", "count", "infos received that were fresh", {
        worse: "neither",
        qualifiers: anyPart,
        instrument: "infos",
      }),
    ]),
    metric("redundancy", "share", "infos received that were duplicates", { nothing: "no info was received" }),
    metric("infos.copies", "ratio", "copies that a node receives of an update", {
      qualifiers: anyPart,
      instrument: "copies",
      nothing: undelivered,
    }),
  ]),
  metric("callbacks", "count", "callbacks run", { always: true, needs: ["cockroach"] }),
  ...group({ instrument: "callbackQueues", needs: ["cockroach"], nothing: "no callback took time" }, [
    ...distribution("callbackQueue.wait", "ns", "wait of infos for slow callbacks"),
    ...distribution("callbackQueue.length", "count", "infos waiting for callbacks, max", { words: ofAnyNode }),
  ]),
  ...distribution("hops", "count", "hops at arrival", {
    ...asUpdates,
    family: "hops",
    qualifiers: anyPart,
    needs: ["contents"],
    nothing: "no info arrived",
  }),
  ...group({ family: "connections", always: true, instrument: "connections", needs: ["cockroach"] }, [
    metric("connections.opened", "count", "connections opened"),
    metric("connections.refused", "count", "connections refused"),
    metric("connections.forwarded", "count", "clients forwarded"),
    metric("connections.duplicate", "count", "duplicate connections"),
    metric("connections.culled", "count", "connections culled"),
    metric("connections.tightened", "count", "connections opened to tighten"),
    metric("connections.closed", "count", "connections closed"),
    metric("connections.failed", "count", "dials failed"),
  ]),
]);

const processor = group({ nothing: "no node ran" }, [
  ...distribution("processor.busy", "share", "processor busy", { words: ofNodes }),
  ...distribution("processor.backlog", "ns", "longest work without a pause", { words: ofAnyNode }),
]);

const detection = group({ ...asDetection, awaits: "detection" }, [
  ...distribution("detection.connections", "ns", "dead node missed by all its peers", {
    needs: ["cockroach"],
    cases: "disconnections",
  }),
  ...distribution("detection.liveness", "ns", "liveness record of a dead node out of date", {
    needs: ["cockroach"],
    nothing: "no node with a liveness record went down; `use` publishes such records",
  }),
  ...distribution("detection.returned", "ns", "returned node known to all", {
    nothing: "no node came back",
    cases: "returns",
  }),
  ...always([
    metric("detection.undetected", "count", "outages and returns that were not noticed by all"),
    metric("detection.excused", "count", "unnoticed outages and returns that ended before their deadline", {
      worse: "neither",
    }),
  ]),
]);

const work = [
  ...group(asDissemination, [
    metric("dissemination.beforeEnd", "share", "deliveries made before the end of the run", {
      worse: "lower",
      never: notDue,
    }),
    metric("dissemination.undecided", "count", "deliveries still awaited when the extra time ran out", {
      always: true,
    }),
  ]),
  ...group({ qualifiers: ["window"], instrument: "spread", isMeanPerNode: true, nothing: unpublished }, [
    metric("messages.perNodeAndUpdate", "count", "messages per node and update", {
      family: "traffic",
      layer: "payload",
    }),
    metric("infos.perNodeAndUpdate", "count", "infos sent per node and update", { needs: ["contents"] }),
  ]),
  ...group({ family: "workload", showsSilence: true, nothing: "not counted in a scenario with `stop`" }, [
    metric("workload.updates", "count", "updates of the workload's keys", { worse: "lower", isByKind: true }),
    metric("workload.sources", "count", "publishers, summed over the kinds of key", { worse: "lower" }),
    metric("workload.overtaken", "share", "deliveries that only a newer value made", {
      nothing: "none of your keys was delivered",
    }),
    metric("workload.share", "share", "the workload's share of the payload", {
      worse: "neither",
      nothing: "no message is known to have carried your keys",
    }),
    metric("workload.kinds", "count", "kinds of key in the workload", { worse: "lower", always: true }),
  ]),
  ...group(
    {
      family: "readable",
      qualifiers: anyPart,
      instrument: "readable",
      isByKind: true,
      nothing: "none of your keys is measured",
    },
    [
      metric("readable.keys", "count", "keys that a live node can read", { worse: "lower", showsSilence: true }),
      metric("readable.pending", "count", "keys that a live node is still waiting for", { worse: "neither" }),
      metric("readable.growth", "count", "growth of readable keys per minute"),
    ],
  ),
  metric("readable.lost", "count", "keys that no live node holds at the end", {
    family: "readable",
    nothing: "none of your keys is measured, or no node called `host.deliver`",
  }),
];

const unmet = "no update was under way during a fault";

const aroundFaults = group({ nothing: "no fault began or ended in the window, or one recurred until the end" }, [
  metric("beforeFaults.updateTime", "ns", "all nodes reached before the faults, p75 of versions", {
    nothing: "no update was timed before a fault",
  }),
  metric("beforeFaults.wirePerSecond", "B/s", "steady traffic before the faults, on the wire", {
    layer: "wire",
    nothing: "there was no steady rate before a fault",
  }),
  metric("fault.closed", "ns", "connections closed after a fault, longest", {
    needs: ["cockroach"],
    nothing: "no fault severed a connection",
  }),
  metric("fault.cutOff", "count", "nodes cut off by a fault", { needs: ["cockroach"] }),
  metric("fault.slowestUpdate", "ns", "all nodes reached during the faults, slowest version", { nothing: unmet }),
  metric("fault.peakWirePerSecond", "B/s", "peak traffic until the recovery, on the wire", { layer: "wire" }),
  metric("afterFaults.backlog", "ns", "delayed updates delivered after a fault, longest", {
    nothing: `no fault ended, or ${unmet}`,
  }),
  metric("afterFaults.medianUpdate", "ns", "99 % of nodes reached after the faults, median of versions", {
    nothing: "no update was published after a fault",
  }),
  metric("afterFaults.updateTime", "ns", "all nodes reached after the faults, p75 of versions", {
    nothing: "too few updates arrived after a fault",
  }),
]);

const recovery = [
  ...group(asRecovery, [
    ...group({ needs: ["peers"] }, [
      metric("recovery.membership", "ns", "membership complete after a fault, longest", { cases: "membership" }),
      metric("recovery.connections", "ns", "settled after a fault, longest", { cases: "settling" }),
    ]),
    metric("recovery.dissemination", "ns", "infos as fast as before a fault, longest", { isOfUpdates: true }),
  ]),
  metric("recovery.bytes", "ratio", "steady traffic after the faults over that before", {
    family: "recovery",
    nothing: "there was no steady traffic both before and after a fault",
  }),
  metric("recovery.split", "ns", "time for which a split outlasted the faults", { ...asRecovery, always: true }),
];

const atEnd = [
  metric("connected", "share", "runs that ended with all live nodes connected", { worse: "lower", always: true }),
  metric("overloaded", "share", "runs that ended with an overloaded link, processor or broadcast queue", {
    always: true,
  }),
  metric("running", "count", "nodes running at the end", { worse: "neither", always: true }),
  ...group({ family: "overlay", needs: ["cockroach"] }, [
    metric("overlay.edges", "count", "connections open at the end", { worse: "neither", always: true }),
    metric("overlay.diameter", "count", "diameter of the overlay", {
      awaits: "milestone",
      never: "the topology is not connected",
    }),
    metric("overlay.degree.max", "count", "connections of one node, max", { always: true }),
  ]),
  // Any protocol can keep to a fixed overlay, and only a run shows whether it does.
  metric("overlay.cutOff", "count", "nodes cut off by the worst single crash", {
    family: "overlay",
    nothing: "the nodes do not keep to a fixed topology",
  }),
];

const bounds = group(
  {
    ...asUpdates,
    family: "bound",
    qualifiers: keysAndWindow,
    awaits: "delivery",
    never: "no update reached every node",
    nothing: unpublished,
  },
  [
    metric("bound.time", "ns", "shortest possible dissemination, median version", { worse: "neither" }),
    ...distribution("bound.stretch", "ratio", "time over the shortest possible", {
      words: ofVersions,
      isFlatteredByOutage: true,
    }),
    metric("bound.bytes", "B", "fewest possible bytes", { worse: "neither", always: true, layer: "payload" }),
    metric("bound.overhead", "ratio", "bytes over the fewest possible", {
      qualifiers: ["window"],
      layer: "payload",
      never: "no info was delivered",
      nothing: "no info was delivered",
    }),
  ],
);

/** The metrics that runs of CockroachDB's protocol have. */
export const usualEntries = [
  ...membership,
  ...spread,
  ...traffic,
  ...costs,
  ...phases,
  ...counts,
  ...processor,
  ...detection,
  ...work,
  ...aroundFaults,
  ...recovery,
  ...atEnd,
  ...bounds,
];

/** The metrics that only other protocols, or the user's code, add. Counts of views are of events at each observer. */
export const furtherEntries = [
  ...group({ needs: ["zones"], layer: "wire", isBilled: true }, [
    ...group({ ...asCosts, family: "traffic", qualifiers: keysAndWindow, isOfUpdates: true }, [
      metric("bytes.crossRegionWirePerUpdate", "B", "on the wire per update, between regions"),
      metric("bytes.crossZoneWirePerUpdate", "B", "on the wire per update, between a region's zones"),
    ]),
    ...group(asTraffic, [
      metric("bytes.crossRegionWireRate", "B/s", "rate on the wire between regions"),
      metric("bytes.crossZoneWireRate", "B/s", "rate on the wire between a region's zones"),
    ]),
    ...group({ ...asSteady, layer: "wire" }, [
      metric("steady.crossRegionWirePerSecond", "B/s", "steady traffic, on the wire between regions"),
      metric("steady.crossZoneWirePerSecond", "B/s", "steady traffic, on the wire between a region's zones"),
    ]),
  ]),
  ...group({ ...asMembership, qualifiers: nodesAndWindow, instrument: "views", always: true }, [
    ...group({ needs: ["hosted"] }, [
      metric("membership.suspicions", "count", "suspicions, at all observers"),
      metric("membership.falseSuspicions", "count", "suspicions of live nodes, at all observers"),
    ]),
    ...group({ needs: ["memberLists"] }, [
      metric("membership.falseDeaths", "count", "live nodes declared dead, at all observers"),
      metric("membership.falseDeathsOfHealthy", "count", "healthy nodes declared dead, at all observers"),
    ]),
  ]),
  ...group({ ...asDetection, needs: ["peers", "memberLists"] }, [
    ...distribution("detection.dead", "ns", "dead node seen dead by all", { awaits: "detection", cases: "deaths" }),
    ...group(
      { awaits: "detection", never: "no live node noticed", nothing: "no node failed, and no pause was noticed" },
      [
        ...distribution("detection.firstSuspicion", "ns", "dead or paused node first suspected"),
        ...distribution("detection.firstDeath", "ns", "dead or paused node first declared dead"),
      ],
    ),
    // A pause may end before anybody has to notice it.
    ...distribution("detection.paused", "ns", "paused node seen dead by all", {
      nothing: "no pause was noticed by all",
    }),
  ]),
  metric("fault.noticed", "ns", "fault noticed by all peers, longest", {
    needs: ["memberLists"],
    nothing: "no fault made a member unreachable",
  }),
  metric("app.errors", "count", "unhandled errors in the application's callbacks", {
    family: "application",
    always: true,
    needs: ["application"],
  }),
  metric("gauges.converged", "share", "gauges that converged", { ...asGauges, worse: "lower" }),
];
