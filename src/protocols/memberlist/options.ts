import { type Duration, millisecond } from "../../kernel/time.ts";
import type { OptionSpec, OptionSpecs } from "../options.ts";

/**
 * The library's `Config` under its own names, then what the program around the library decides. `memberlistOptions`
 * describes each.
 */
export type MemberlistOptions = {
  readonly probeInterval: Duration;
  readonly probeTimeout: Duration;
  readonly indirectChecks: number;
  readonly disableTcpPings: boolean;
  readonly awarenessMaxMultiplier: number;
  readonly suspicionMult: number;
  readonly suspicionMaxTimeoutMult: number;
  readonly retransmitMult: number;
  readonly gossipInterval: Duration;
  readonly gossipNodes: number;
  readonly gossipToTheDeadTime: Duration;
  readonly pushPullInterval: Duration;
  readonly tcpTimeout: Duration;
  readonly udpBufferSize: number;
  readonly compression: boolean;
  readonly encryption: boolean;
  readonly labelSize: number;
  readonly nameSize: number;
  readonly metaSize: number;
  readonly release: "v0.2.2" | "v0.6.0";

  readonly delegate: "broadcasts" | "serf" | "consul" | "dskit";
  readonly joinAt: Duration;
  readonly joinWithin: Duration;
  readonly joinRetryInterval: Duration;
  readonly rejoinInterval: Duration;
  readonly reconnectInterval: Duration;
  readonly reconnectTimeout: Duration;
  readonly leavePropagateDelay: Duration;
  readonly packetTransport: "udp" | "tcp";
  readonly maxConcurrentWrites: number;
  readonly acquireWriterTimeout: Duration;
  readonly packetDialTimeout: Duration;

  // No preset holds these, since baselines have a digest of the options.
  readonly joinAttempts?: number;
  readonly maxJoinBackoff?: Duration;
  readonly randomizeNodeName?: boolean;
  readonly newAddressOnRestart?: boolean;
  readonly deadNodeReclaimTime?: Duration;
  readonly zoneAwareRouting?: boolean;
  readonly bridgesPerZone?: number;
};

export const routingDefaults = { zoneAwareRouting: false, bridgesPerZone: 2 } as const;

/** dskit also brings Grafana's fork of the library, which queues, picks and compresses a little differently. */
export function isDskit({ delegate }: Pick<MemberlistOptions, "delegate">): boolean {
  return delegate === "dskit";
}

export function isSerf({ delegate }: Pick<MemberlistOptions, "delegate">): boolean {
  return delegate === "serf" || delegate === "consul";
}

const span = (description: string, min = 0): OptionSpec => ({ type: "duration", min, description });
const count = (description: string, min: number): OptionSpec => ({ type: "integer", min, max: 1000, description });
const size = (description: string, min: number, max: number): OptionSpec => ({ type: "size", min, max, description });
const flag = (description: string): OptionSpec => ({ type: "boolean", description });
const choice = (description: string, ...of: string[]): OptionSpec => ({ type: "choice", of, description });

export const memberlistOptions: OptionSpecs<MemberlistOptions> = {
  probeInterval: span("Time between probes, which is also the time that a healthy node allows for each.", millisecond),
  probeTimeout: span("How long to wait for a direct ack before probing indirectly.", millisecond),
  indirectChecks: count("Members asked to probe indirectly.", 0),
  disableTcpPings: flag("Disables the TCP fallback ping that accompanies indirect probes."),
  awarenessMaxMultiplier: count("How many times longer an unhealthy node's probe may take.", 1),
  suspicionMult: count("Minimum suspicion timeout, in probe intervals × max(1, log10 n).", 1),
  suspicionMaxTimeoutMult: count("How many times longer an unconfirmed suspicion lasts.", 1),
  retransmitMult: count("Each node transmits a message `retransmitMult` × ceil(log10(n + 1)) times.", 1),
  gossipInterval: span(
    "Time between gossip rounds; 0 leaves only piggybacking.\n\nThe metric `protocol.queueLength` is the longest broadcast queue at any node, not counting membership messages. If a queue backs up, `protocol.queueOverload` is the peak ratio of load to capacity over 25 rounds. `protocol.evictions` counts the messages that the queue silently evicts (hashicorp/memberlist#263), which dskit's fork does not.",
  ),
  gossipNodes: count("Number of peers in each gossip round (the fan-out).", 0),
  gossipToTheDeadTime: span("How long a dead member is kept and gossiped to."),
  pushPullInterval: span("Time between full state exchanges, scaled up above 32 nodes; 0 disables them."),
  tcpTimeout: span("Timeout for connecting, and then for a full exchange.", millisecond),
  udpBufferSize: size("Maximum packet size.", 128, 67_108_864),
  compression: flag(
    "LZW, the library's `EnableCompression`.\n\nThe metrics `bytes.*` count the payload before compression, and `wire.*` after it.",
  ),
  encryption: flag("Whether a `SecretKey` is set."),
  labelSize: size("Length of `Label`.", 0, 255),
  nameSize: size(
    "Length of a node's name.\n\nThe default names, such as `node-007`, all share one address and compress better than most real ones.",
    8,
    255,
  ),
  metaSize: size("Length of a node's metadata.", 0, 512),
  release: choice("The library's release; the later one also purges members that left.", "v0.2.2", "v0.6.0"),
  delegate: choice(
    "What carries the workload: broadcasts alone, Serf's events, those in Consul's envelope, or dskit's store. Push/pull repairs all but the first.\n\nBroadcasts are queued at first receipt. Consul's limit of 512 B includes the envelope. A Consul agent that crashed rejoins the members in its Serf snapshot; one that left gracefully needs its seed nodes.\n\ndskit's ring heartbeats take about 121 + 4.94 × tokens bytes, and the part of the key before the colon names the ring. All changes that a push/pull makes to a ring are forwarded as one message.",
    "broadcasts",
    "serf",
    "consul",
    "dskit",
  ),
  joinAt: span("No node joins before this time of the run."),
  joinWithin: span("Maximum random delay before a node joins."),
  joinRetryInterval: span(
    "Delay before retrying a failed join; 0 disables retries.\n\nIn the run's first second, an agent whose seeds have not started waits a second before joining, or this delay would dominate the start-up.",
  ),
  rejoinInterval: span("Time between periodic rejoins; 0 disables them."),
  reconnectInterval: span("Time between Serf's attempts to join a failed member; 0 for none."),
  reconnectTimeout: span("How long Serf keeps trying to reconnect to a failed member."),
  leavePropagateDelay: span("How long a node keeps running after announcing its leave."),
  packetTransport: choice("`tcp` opens a connection for each packet, as dskit does.", "udp", "tcp"),
  maxConcurrentWrites: count(
    "Maximum number of concurrent packet writers over TCP. With 0, each sender connects by itself and waits, as in Cortex.\n\nA further packet blocks its sender until there is room or it is dropped (`protocol.droppedPackets`).",
    0,
  ),
  acquireWriterTimeout: span("How long a packet may wait for a writer before it is dropped."),
  packetDialTimeout: span("Timeout for connecting to send a packet.", millisecond),
  joinAttempts: count("Joins to try before giving up; 0 for no limit. By default 10 with dskit, otherwise 0.", 0),
  maxJoinBackoff: span(
    "The wait between joins doubles up to this. By default 1 min with dskit; otherwise it does not grow.",
  ),
  randomizeNodeName: flag(
    "Each start gives a node a new name. By default only with dskit.\n\nAfter a crash it joins at once as a second member, and ignores pings for the old one (`protocol.misdirectedPings`). It keeps its ring entries, as a StatefulSet's pod does.",
  ),
  newAddressOnRestart: flag(
    "Each start gives a node a new address, as when a pod is replaced. Off by default.\n\nAn old address is never reused, and dials to it time out and cost no bytes. Peers reject the new address of a crashed member that keeps its name (`protocol.addressConflicts`); see `deadNodeReclaimTime`. After a graceful leave, they accept it at once.",
  ),
  deadNodeReclaimTime: span(
    "How long a member must be dead before its name may move to a new address; with 0, until it is purged. By default 30 s with Consul, otherwise 0.",
  ),
  zoneAwareRouting: flag(
    "dskit's routing: gossip and push/pull stay within a site, and only bridges cross. Off by default.\n\nIt does not restrict probes. While a zone has members but no live bridge, all nodes ignore zones.",
  ),
  bridgesPerZone: count(
    "How many of each site's last nodes are bridges (default 2). If any groups have the word `bridge` in their name, those are the bridges instead.",
    0,
  ),
};
