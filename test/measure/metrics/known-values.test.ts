import { expect, test } from "vitest";
import { type MetricName, metrics } from "../../../src/scenario/metrics/catalog.ts";
import { reportOf } from "../support.ts";

// Each metric takes a value that is not zero in a whole run, so none can be dead. The values follow from the scenario, the sizes in
// src/gossip/wire/README.md (A.4) and the transport's in src/network/tcp/overhead.ts.

const [ms, second] = [1e6, 1e9];
const latency = 100 * ms;
/** For sending or receiving a message. */
const work = 1 * ms;
const hop = latency + 2 * work;
/** Three round trips for TCP, TLS and a heartbeat. Then the first Request is sent and read, and the server answers before it admits the client. */
const admitted = 7 * latency + 3 * work;

/** The entry of an info at its origin. */
const entry = (key: string, data: number) => 49 + key.length + data;
const stamp = 14;
/** Without stamps and infos. Of both, the node id takes 2 bytes and the identity the rest. */
const [request, response] = [44, 8];
const [framing, tls, headers, heartbeat] = [14, 22, 52, 80];

const start = { ids: "at-start", within: "0 s", listen: "early" };
const sites = { names: ["a", "b"], latency: "100 ms" };
const host = { processing: { message: "1 ms", info: "0 s" }, receiverFirst: "0 %" };
const protocol = { preset: "cockroach-2.1", clientsInterval: "off", jitter: "0 %" };
const publish = (key: string, from: number | string, at: string, more: object = {}) => ({
  key,
  from,
  at,
  size: "10 B",
  ...more,
});
const sentinel = publish("sentinel", 1, "0 s");
const eachSecond = [publish("x", 1, "0.25 s", { every: "1 s" }), publish("y", 2, "0.75 s", { every: "1 s" })];
const cluster = (more: object = {}) => ({ nodes: 2, descriptors: false, start, ...more });
/** Node 2 dials node 1. */
const pair = {
  duration: "20 s",
  cluster: cluster(),
  network: { sites, transport: "grpc-tls", keepalive: { heartbeat: "1 s" } },
  host,
  protocol,
  workload: [sentinel],
};
const line = { cluster: cluster({ nodes: 3, overlay: "line" }), network: { sites: { latency: "100 ms" } } };
const near = { network: { sites: { latency: "1 ms" } } };

type Known = Partial<Record<MetricName, number>>;

/** The statistics of these samples, of which there are few enough for p90 to be the largest. */
function statistics(name: string, ...ascending: number[]): Known {
  const max = ascending.at(-1)!;
  const mean = ascending.reduce((a, b) => a + b) / ascending.length;
  const values = { mean, p50: ascending[Math.ceil(ascending.length / 2) - 1], p90: max, p99: max, max };
  return Object.fromEntries(Object.entries(values).map(([statistic, value]) => [`${name}.${statistic}`, value]));
}

const statisticsOfEach = (family: string, names: string[], ...ascending: number[]): Known =>
  Object.assign({}, ...names.map((name) => statistics(`${family}.${name}`, ...ascending)));

/** Each second the server sends x; the client sends y, which is acknowledged. */
const [x, y, ack] = [response + 2 * stamp + entry("x", 10), request + 2 * stamp + entry("y", 10), response + 2 * stamp];
const round = x + y + ack;
/** There is a heartbeat and its answer as well. Nothing answers x, the acknowledgement and that answer, so TCP acknowledges them alone. */
const roundOnWire = round + 3 * framing + 5 * (tls + headers) + 2 * heartbeat + 3 * headers;
/** The client sends y, the heartbeat, and the three bare acknowledgements. */
const clientOnWire = y + framing + 2 * (tls + headers) + heartbeat + 3 * headers;

/** Of these, x has a bare acknowledgement to itself, and the Response that acknowledges y is background. */
const [xOnWire, yOnWire] = [x + framing + tls + 2 * headers, y + framing + tls + headers];

/** The join of two nodes, with descriptors of 44 bytes, up to the client's first delta. */
const descriptor = entry("node:1", 44);
const joining = {
  firstRequest: request + stamp,
  firstResponse: response + stamp + descriptor + entry("sentinel", 10),
  ack: response + stamp,
  // Its own descriptor, and the server's, relayed, as a start marker (S7).
  delta: request + 2 * stamp + descriptor + (descriptor + 4),
};
const joinBytes = Object.values(joining).reduce((a, b) => a + b);

const slowCallbacks = {
  host: { ...host, callbacks: [{ keys: "k*", duration: "10 ms" }] },
  cluster: cluster({ nodes: 1 }),
  workload: ["5 s", "5.004 s", "5.008 s"].map((at, index) => publish(`k${index}`, 1, at)),
};
const fromTwoSeconds = [sentinel, ...eachSecond.map((item) => ({ ...item, at: `2${item.at.slice(1)}` }))];

const worlds: [string, object, Known][] = [
  [
    "ten seconds of two nodes that each publish once a second",
    { workload: [sentinel, ...eachSecond], measure: { from: "10 s" } },
    {
      "bytes.total": 10 * round,
      "bytes.crossSite": 10 * round,
      "bytes.wire": 10 * roundOnWire,
      "bytes.wireRate": roundOnWire,
      "bytes.crossSiteWireRate": roundOnWire,
      "bytes.wirePerUpdate": (xOnWire + yOnWire) / 2,
      "bytes.crossSiteWirePerUpdate": (xOnWire + yOnWire) / 2,
      "bytes.busiestNodeWirePerUpdate": (yOnWire + headers) / 2,
      "bytes.busiestNodeOfUpdates": 2,
      "bytes.backgroundWireRate": roundOnWire - xOnWire - yOnWire,
      "steady.backgroundWirePerSecond": roundOnWire - xOnWire - yOnWire,
      "steady.busiestNodeWirePerSecond": clientOnWire,
      "steady.busiestNode": 2,
      "workload.recurs": 1,
      "workload.perMinute": 120,
      "dissemination.t99.iqm": hop,
      "bytes.messages": 30,
      "messages.perNodeAndUpdate": 30 / (2 * 20),
      "infos.perNodeAndUpdate": 20 / (2 * 20),
      ...statistics("dissemination.arrival", hop),
      "bytes.infos": 20 * entry("x", 10),
      "bytes.stamps": 30 * 2 * stamp,
      "bytes.identity": 10 * (request + 2 * response - 3 * 2),
      "bytes.envelope": 30 * 2,
      "bytes.response-delta": 10 * x,
      "bytes.request-delta": 10 * y,
      "bytes.response-ack": 10 * ack,
      "messages.response-delta": 10,
      "messages.request-delta": 10,
      "messages.response-ack": 10,
      ...statistics("bytes.perSecond", round),
      ...statistics("bytes.wirePerSecond", roundOnWire),
      ...statistics("bytes.wirePerSecondPerNode", roundOnWire - clientOnWire, clientOnWire),
      "bytes.busiestNode": 2,
      "workload.share": (2 * entry("x", 10)) / round,
      "wire.protobuf": 10 * round,
      "wire.framing": 30 * framing,
      "wire.tls": 50 * tls,
      "wire.headers": 50 * headers,
      "wire.acknowledgements": 30 * headers,
      "wire.heartbeat": 20 * heartbeat,
      "steady.bytesPerSecond": round,
      "steady.wirePerSecond": roundOnWire,
      "steady.bytesPerSecondPerNode": round / 2,
      "steady.crossSiteBytesPerSecond": round,
      "steady.crossSiteWirePerSecond": roundOnWire,
      "steady.messagesPerSecond": 3,
      "steady.needs": 0,
      "infos.sent": 20,
      "infos.received": 20,
      "infos.fresh": 20,
      // Two servers and a client hear of each info.
      callbacks: 3 * 20,
      "bound.bytes": 20 * entry("x", 10),
      "bound.overhead": round / (2 * entry("x", 10)),
    },
  ],
  [
    "one info from the client",
    { workload: [sentinel, publish("y", 2, "10.5 s")], measure: { from: "10 s" } },
    statisticsOfEach("bytes", ["perNode", "perNodeDown", "perLink", "perSitePair"], ack, y),
  ],
  [
    "a join",
    {
      duration: "10 s",
      cluster: cluster({ descriptors: true }),
      network: {
        sites,
        transport: { kind: "grpc-tls", headers: false, acknowledgements: false, handshakes: false, heartbeats: false },
      },
    },
    {
      "settled.time": admitted,
      // The client reads the first Response and its acknowledgement, and sends its delta.
      "membership.time": admitted + 2 * latency + 4 * work,
      "membership.share": 1,
      "bytes.request-first": joining.firstRequest,
      "bytes.response-first": joining.firstResponse,
      "messages.request-first": 1,
      "messages.response-first": 1,
      "coldStart.bytes": joinBytes,
      "coldStart.bytesPerNode": joinBytes / 2,
      "coldStart.wire": joinBytes + 4 * (framing + tls),
      ...statistics("processor.busy", (5 * work) / (10 * second)),
      ...statistics("processor.backlog", 3 * work),
    },
  ],
  // SYN twice, TLS, the prefaces with a heartbeat each, and the headers of two calls.
  ["a connection", {}, { "wire.handshake": 2 * 60 + 300 + 2000 + 2 * (33 + heartbeat) + 2 * 109 }],
  [
    "an info along a line of three",
    { ...line, workload: [publish("x", 1, "5 s")] },
    {
      "dissemination.published": 1,
      "dissemination.complete": 1,
      "dissemination.delivered": 1,
      ...statistics("dissemination.t50", hop),
      ...statisticsOfEach("dissemination", ["t90", "t99", "t99.9", "t100"], 2 * hop),
      ...statistics("hops", 1, 2),
      "bound.time": 2 * hop,
      ...statistics("bound.stretch", 1),
      "overlay.edges": 2,
      "overlay.cutOff": 1,
      "overlay.diameter": 2,
      "overlay.degree.max": 2,
    },
  ],
  [
    "that info, with a deadline between one hop and two",
    { ...line, workload: [publish("x", 1, "5 s")], measure: { deadline: "150 ms" } },
    { "dissemination.late": 1 / 2 },
  ],
  [
    "that info later",
    { ...line, workload: [publish("x", 1, "5.5 s")], measure: { from: "10 s", to: "11 s" } },
    statistics("age", 4.5 * second),
  ],
  [
    "an info from the middle of a triangle, which the other two send each other",
    { ...line, cluster: cluster({ nodes: 3, overlay: "full-mesh" }), workload: [publish("x", 1, "5 s")] },
    { redundancy: 2 / 4, "infos.copies": 2 },
  ],
  [
    "two versions before there is a connection, and one during a partition",
    {
      workload: [sentinel, publish("x", 1, "0.1 s"), publish("x", 1, "0.2 s"), publish("z", 1, "10 s")],
      faults: [{ partition: [[1], [2]], at: "5 s" }],
    },
    {
      "dissemination.overtaken": 1,
      "dissemination.incomplete": 1,
      "dissemination.deliveries": 2,
      "workload.updates": 3,
      "workload.sources": 2,
      "workload.overtaken": 1 / 2,
      "dissemination.beforeEnd": 1,
      "workload.kinds": 2,
      "dissemination.delivered": 2 / 3,
      "dissemination.completeShare": 2 / 3,
    },
  ],
  [
    "a message into a short partition",
    {
      workload: [sentinel, publish("x", 1, "5.25 s")],
      faults: [{ partition: [[1], [2]], at: "5.2 s", for: "100 ms" }],
    },
    { "wire.retransmitted": response + stamp + entry("x", 10) + framing + tls + headers },
  ],
  [
    "a message that snappy cannot shorten, so that only its framing is added",
    {
      network: { sites, transport: { kind: "grpc", compression: "snappy" } },
      workload: [sentinel, publish("x", 1, "5 s")],
      measure: { from: "4 s" },
    },
    { "wire.compression": 10 + 8 },
  ],
  [
    "three infos 4 ms apart, for callbacks of 10 ms",
    { ...slowCallbacks, measure: { from: "5.011 s" } },
    statistics("callbackQueue.wait", 12 * ms),
  ],
  ["the queue of those", slowCallbacks, statistics("callbackQueue.length", 2)],
  [
    "a publication after one from a clock that is ahead",
    {
      workload: [sentinel, publish("x", 2, "5 s"), publish("x", 1, "6 s", { size: "20 B" })],
      protocol: { ...protocol, preset: "cockroach-25.4" },
      faults: [{ at: "4 s", clock: { node: 2, offset: "8 s" } }],
    },
    { "infos.refused": 1 },
  ],
  [
    "four clients of a server with room for three",
    { cluster: cluster({ nodes: 5 }) },
    {
      "connections.opened": 4,
      "connections.refused": 1,
      "connections.forwarded": 1,
      "connections.closed": 1,
      "messages.response-forward": 1,
      // The other node's id, and its address of 15 characters on "tcp".
      "bytes.response-forward": response + 2 + (2 + (2 + 3) + (2 + 15)),
    },
  ],
  [
    "the ends of a chain of three, too far from each other",
    { cluster: cluster({ nodes: 3, descriptors: true, join: "line" }), ...near, protocol: { ...protocol, maxHops: 1 } },
    { "connections.tightened": 2 },
  ],
  [
    "a client whose one slot is taken when it is time to cull",
    { duration: "12 s", protocol: { ...protocol, minPeers: 1, cullInterval: "8 s" } },
    { "connections.culled": 1 },
  ],
  [
    "a client that is back before its server has missed it",
    {
      ...near,
      cluster: cluster({ descriptors: true }),
      faults: [{ powerOff: [2], at: "10 s", restart: "100 ms" }],
      measure: { to: "10.5 s" },
    },
    { "connections.duplicate": 1, "detection.undetected": 1, "detection.excused": 1 },
  ],
  [
    "a partition that never heals",
    { faults: [{ partition: [[1], [2]], at: "10 s" }] },
    { connected: 0, "fault.cutOff": 1 },
  ],
  ["a partition that heals", { faults: [{ partition: [[1], [2]], at: "10 s", for: "100 ms" }] }, { connected: 1 }],
  [
    "the first dial to a server that is down",
    { ...near, faults: [{ crash: [1], at: "0 s" }], measure: { to: "0.5 s" } },
    { "connections.failed": 1 },
  ],
  [
    "a crash of 5 s, half a second after the last of the liveness records that come every 2 s",
    {
      duration: "30 s",
      cluster: cluster({ descriptors: true, overlay: "line" }),
      workload: [publish("liveness:{node}", "all", "0 s", { every: "2 s" })],
      faults: [{ crash: [2], at: "10.5 s", restart: "5 s" }],
      measure: { keys: "*" },
    },
    {
      "membership.lost": 1,
      ...statistics("detection.connections", latency),
      ...statistics("detection.liveness", 3.5 * second),
      ...statistics("detection.returned", admitted + 2 * latency + 4 * work),
      "fault.closed": latency,
      "recovery.connections": admitted,
      // The server still has the client's descriptor.
      "recovery.membership": admitted + latency + work,
      ...statistics("catchUp", admitted + latency + work),
      // Its new descriptor takes as long as the first one did.
      "recovery.dissemination": admitted + 2 * latency + 4 * work,
    },
  ],
  [
    "a pause that holds up the update of 15.25 s",
    { duration: "30 s", workload: fromTwoSeconds, faults: [{ pause: 2, at: "15.3 s", for: "100 ms" }] },
    {
      "beforeFaults.updateTime": hop,
      "beforeFaults.wirePerSecond": roundOnWire,
      "fault.slowestUpdate": 150 * ms + work,
      "fault.peakWirePerSecond": roundOnWire,
      "afterFaults.backlog": work,
      "afterFaults.medianUpdate": hop,
      "afterFaults.updateTime": hop,
    },
  ],
  [
    "one more key after a fault",
    {
      workload: [sentinel, ...eachSecond, publish("z", 1, "12.5 s", { every: "1 s" })],
      faults: [{ slow: { nodes: [2], factor: "x2" }, at: "11 s", for: "1 s" }],
    },
    { "recovery.bytes": (round + x) / round },
  ],
  // The keys of 2.5 s to 19.5 s are held for 9 s on average, and a hop less at the other node.
  [
    "a new key each second",
    { workload: [sentinel, publish("z:{seq}", 1, "2.5 s", { every: "1 s" })] },
    {
      "readable.keys": (18 * (2 * 9 * second - hop)) / (2 * 20 * second),
      "readable.pending": (2 * 2.5 * second + 18 * hop) / (2 * 20 * second),
      "readable.growth": 60,
    },
  ],
  [
    "a crash of both holders of a key",
    { workload: [sentinel, publish("z", 1, "2.5 s")], faults: [{ crash: "all", at: "10 s", restart: "1 s" }] },
    { "readable.lost": 1 },
  ],
  [
    "the same traffic before a crash",
    { workload: fromTwoSeconds, faults: [{ at: "15 s", crash: 2 }] },
    { "beforeFaults.crossSiteWirePerSecond": roundOnWire },
  ],
  [
    "a join in the warm-up",
    { warmup: "5 s", cluster: cluster({ descriptors: true }), network: { sites, transport: "none" } },
    // The client's delta is acknowledged.
    { "warmup.bytes": joinBytes + ack, "warmup.wire": joinBytes + ack },
  ],
  [
    "housekeeping in the warm-up",
    { warmup: "5 s", workload: [publish("sentinel", 1, "0.5 s", { every: "1 s" })] },
    { "warmup.updates": 5, "warmup.recurring": 5 / 15 },
  ],
  // Nodes 2 and 3 know only the address of node 1, which dies at 0.1 s, before it has answered. So they never meet.
  [
    "a lost seed",
    { duration: "60 s", cluster: cluster({ nodes: 3, join: { nodes: [1] } }), faults: [{ at: "0.1 s", crash: 1 }] },
    { running: 2, "recovery.split": 60_000 * ms },
  ],
  [
    "twice the load that an uplink carries",
    { network: { sites, host: { up: "40 kbit/s" } }, workload: [{ key: "z", from: 1, every: "1 s", size: "10 kB" }] },
    { overloaded: 1 },
  ],
  ["an update before the join", { workload: [sentinel, publish("z", 1, "0.1 s")] }, { "warmup.needs": admitted }],
  // A whole period after the first publication ends at 62 s; the advice adds a bin, and rounds up to 5 s.
  [
    "a loss that outlasts the extra time",
    {
      workload: [publish("z", 1, "5 s")],
      faults: [{ at: "4 s", degrade: { nodes: 2, loss: "99.9 %" } }],
      measure: { deadline: "2 h" },
    },
    { "dissemination.undecided": 1 },
  ],
  [
    "a period that outlasts the run",
    { workload: [sentinel, publish("z", 1, "2 s", { every: "60 s" })] },
    { "steady.needs": 65e9 },
  ],
];

test.each(worlds)("%s", (_, fields, known) => {
  const { metrics } = reportOf({ ...pair, ...fields });
  expect(Object.fromEntries(Object.keys(known).map((name) => [name, metrics[name]]))).toEqual(known);
});

test("every metric of the catalog has a known value here that is not zero", () => {
  const isCovered = (name: MetricName) => worlds.some(([, , known]) => known[name] > 0);
  expect(metrics.map(({ name }) => name).filter((name) => !isCovered(name))).toEqual([]);
});
