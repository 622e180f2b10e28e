import type { MemberlistOptions } from "../options.ts";
import type { memberlistPresets } from "../presets.ts";

/** How the settings of a program that uses memberlist become options. */
export interface ConfiguredProgram {
  readonly name: string;
  readonly preset: keyof typeof memberlistPresets;
  /**
   * By the setting's name. An option that is a size gets the length of the value, and `encryption` whether there is
   * one.
   */
  readonly options: Readonly<Record<string, keyof MemberlistOptions>>;
  /** The settings that concern gossip; each that is not used is listed. */
  readonly related: RegExp;
  readonly reasons: readonly (readonly [RegExp, string])[];
}

const addresses = "addresses are not simulated; `cluster.nodes` and `cluster.join` say who joins whom";

export const dskitProgram: ConfiguredProgram = {
  name: "dskit (Mimir, Loki, Tempo)",
  preset: "dskit",
  options: {
    "memberlist.stream_timeout": "tcpTimeout",
    "memberlist.retransmit_factor": "retransmitMult",
    "memberlist.pull_push_interval": "pushPullInterval",
    "memberlist.gossip_interval": "gossipInterval",
    "memberlist.gossip_nodes": "gossipNodes",
    "memberlist.gossip_to_dead_nodes_time": "gossipToTheDeadTime",
    "memberlist.compression_enabled": "compression",
    "memberlist.cluster_label": "labelSize",
    "memberlist.rejoin_interval": "rejoinInterval",
    "memberlist.packet_dial_timeout": "packetDialTimeout",
    "memberlist.max_concurrent_writes": "maxConcurrentWrites",
    "memberlist.acquire_writer_timeout": "acquireWriterTimeout",
  },
  related: /^memberlist/,
  reasons: [
    [/join_members|bind_|advertise_|\.service\./, addresses],
    [/node_name/, "names differ by node; set their length as `protocol.nameSize`"],
    [/leave_timeout/, "give it as the `drain` of a `stop` fault"],
    [/join_backoff|join_retries|abort_if/, "a join is retried for ever, every `protocol.joinRetryInterval`"],
    [/dead_node_reclaim_time/, "a simulated node keeps its address"],
    [/tls_/, "TLS is not modelled"],
    [/zone_aware/, "zone-aware routing is not modelled"],
    [/compression_algorithm/, "only LZW is modelled"],
  ],
};

export const consulProgram: ConfiguredProgram = {
  name: "Consul",
  preset: "consul-lan",
  options: {
    "gossip_lan.gossip_nodes": "gossipNodes",
    "gossip_lan.gossip_interval": "gossipInterval",
    "gossip_lan.probe_interval": "probeInterval",
    "gossip_lan.probe_timeout": "probeTimeout",
    "gossip_lan.retransmit_mult": "retransmitMult",
    "gossip_lan.suspicion_mult": "suspicionMult",
    encrypt: "encryption",
    reconnect_timeout: "reconnectTimeout",
    retry_interval: "joinRetryInterval",
  },
  related: /^(?:gossip_|serf_|encrypt_|retry_|start_join|reconnect_|rejoin_|node_name|segment)/,
  reasons: [
    [/_wan/, "only the LAN pool is imported; for the WAN pool, start from the preset `memberlist-wan`"],
    [/_join|^serf_/, addresses],
    [/node_name/, "names differ by node; set their length as `protocol.nameSize`"],
  ],
};

/** Undefined for the library's own presets. */
export function programWith(preset: string): ConfiguredProgram | undefined {
  return [dskitProgram, consulProgram].find((program) => program.preset === preset);
}
