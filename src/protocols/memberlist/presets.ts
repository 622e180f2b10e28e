import { hour, millisecond, second } from "../../kernel/time.ts";
import type { Preset } from "../protocol.ts";
import type { MemberlistOptions } from "./options.ts";

const lan: MemberlistOptions = {
  probeInterval: second,
  probeTimeout: 500 * millisecond,
  indirectChecks: 3,
  disableTcpPings: false,
  awarenessMaxMultiplier: 8,
  suspicionMult: 4,
  suspicionMaxTimeoutMult: 6,
  retransmitMult: 4,
  gossipInterval: 200 * millisecond,
  gossipNodes: 3,
  gossipToTheDeadTime: 30 * second,
  pushPullInterval: 30 * second,
  tcpTimeout: 10 * second,
  udpBufferSize: 1400,
  compression: true,
  encryption: false,
  labelSize: 0,
  nameSize: 8,
  metaSize: 0,
  release: "v0.2.2",
  delegate: "broadcasts",
  joinAt: 0,
  joinWithin: 0,
  // The library never retries, so a node that started before its seeds would stay alone; programs do retry.
  joinRetryInterval: second,
  rejoinInterval: 0,
  reconnectInterval: 0,
  reconnectTimeout: 24 * hour,
  leavePropagateDelay: 0,
  packetTransport: "udp",
  maxConcurrentWrites: 3,
  acquireWriterTimeout: 250 * millisecond,
  packetDialTimeout: 2 * second,
};

const wan: MemberlistOptions = {
  ...lan,
  probeInterval: 5 * second,
  probeTimeout: 3 * second,
  suspicionMult: 6,
  gossipInterval: 500 * millisecond,
  gossipNodes: 4,
  gossipToTheDeadTime: 60 * second,
  pushPullInterval: 60 * second,
  tcpTimeout: 30 * second,
};

const serf = {
  delegate: "serf",
  // An empty map of tags.
  metaSize: 2,
  joinRetryInterval: 30 * second,
  reconnectInterval: 30 * second,
  leavePropagateDelay: second,
} as const;

const consul = {
  release: "v0.6.0",
  delegate: "consul",
  // The tags of a client of Consul 1.7.
  metaSize: 115,
  joinRetryInterval: 30 * second,
  reconnectInterval: 30 * second,
  reconnectTimeout: 72 * hour,
  leavePropagateDelay: 3 * second,
} as const;

export const memberlistPresets = {
  "memberlist-lan": { description: "HashiCorp's memberlist with `DefaultLANConfig`.", options: lan },
  "memberlist-wan": { description: "memberlist with `DefaultWANConfig`.", options: wan },
  "memberlist-local": {
    description: "memberlist with `DefaultLocalConfig`.",
    options: {
      ...lan,
      probeTimeout: 200 * millisecond,
      indirectChecks: 1,
      suspicionMult: 3,
      retransmitMult: 2,
      gossipInterval: 100 * millisecond,
      gossipToTheDeadTime: 15 * second,
      pushPullInterval: 15 * second,
      tcpTimeout: second,
    },
  },
  "serf-lan": { description: "HashiCorp's Serf agent.", options: { ...lan, ...serf } },
  "serf-wan": { description: "Serf's agent with `-profile=wan`.", options: { ...wan, ...serf } },
  "consul-lan": {
    description: "Serf over memberlist, as Consul runs it inside a data centre.",
    options: { ...lan, ...consul },
  },
  "consul-wan": {
    description: "Consul's pool of servers across data centres.",
    remark: "not recorded: Consul's WAN pool is modelled from its source, and was not compared with a real cluster",
    options: { ...wan, ...consul, gossipNodes: 3 },
  },
  dskit: {
    description: "memberlist over TCP, as Grafana's dskit runs it in Mimir, Loki and Tempo.",
    options: {
      ...lan,
      release: "v0.6.0",
      delegate: "dskit",
      probeInterval: 5 * second,
      probeTimeout: 2 * second,
      tcpTimeout: 2 * second,
      disableTcpPings: true,
      packetTransport: "tcp",
      udpBufferSize: 10 * 1024 * 1024,
    },
  },
} as const satisfies Record<string, Preset<MemberlistOptions>>;
