import type { MemberlistOptions } from "./options.ts";
import type { memberlistPresets } from "./presets.ts";

/** How the settings of a program that uses memberlist become options. */
export interface ConfiguredProgram {
  readonly name: string;
  readonly preset: keyof typeof memberlistPresets;
  /** By the setting's name. An option that is a size gets the length of the value. */
  readonly options: Readonly<Record<string, keyof MemberlistOptions>>;
  /** Why the other settings about gossip are not used. */
  readonly reasons: readonly (readonly [RegExp, string])[];
}

const addresses = "addresses are not simulated, but fixed ones are counted in `cluster.join`";
const nodeNames = "names differ by node; set their length as `protocol.nameSize`";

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
    "memberlist.randomize_node_name": "randomizeNodeName",
    "memberlist.dead_node_reclaim_time": "deadNodeReclaimTime",
    "memberlist.compression_enabled": "compression",
    "memberlist.cluster_label": "labelSize",
    "memberlist.rejoin_interval": "rejoinInterval",
    "memberlist.packet_dial_timeout": "packetDialTimeout",
    "memberlist.max_concurrent_writes": "maxConcurrentWrites",
    "memberlist.acquire_writer_timeout": "acquireWriterTimeout",
    "memberlist.min_join_backoff": "joinRetryInterval",
    "memberlist.max_join_backoff": "maxJoinBackoff",
    "memberlist.max_join_retries": "joinAttempts",
    "memberlist.zone_aware_routing.enabled": "zoneAwareRouting",
  },
  reasons: [
    [/\.ring\.(?:heartbeat_period|num_tokens|store|enabled)$/, "no imported node gossips this ring"],
    [/\.ring\./, "only a ring's store, tokens and heartbeat period affect the model"],
    [/join_members|seed_nodes|bind_|advertise_|app_protocol|\.service\./, addresses],
    [/node_name/, nodeNames],
    [/leave_timeout/, "give it as the `drain` of a `stop` fault"],
    [/abort_if/, "a simulated node keeps running after a failed join"],
    [/tls_/, "TLS is not modelled; it adds a handshake to every packet"],
    [
      /routing\.(?:role|instance_availability_zone)$/,
      "it describes one process; `cluster.groups` has the zones and bridges",
    ],
    [/compression_algorithm/, "only LZW is modelled"],
    [
      /(?:queue|buffer)_(?:size|bytes)$|(?:write|read|ingesters|entries|tombstone)_timeout$|notify_interval|on_shutdown$|verification_disabled$|delay_tracker|transport_debug/,
      "the model has no such setting",
    ],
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
  reasons: [
    [/_wan/, "only the LAN pool is imported; for the WAN pool, start from the preset `consul-wan`"],
    [/_join|^join|serf_/, addresses],
    [/retry_max/, "set `protocol.joinAttempts` to one more"],
    [/leave/, "a node leaves on a `stop` fault with a `drain`, and forgets its peers"],
    [/node_name/, nodeNames],
    [/^(?!gossip_lan)/, "the model has no such setting"],
  ],
};

const consulWanProgram: ConfiguredProgram = {
  ...consulProgram,
  preset: "consul-wan",
  options: Object.fromEntries(
    Object.entries(consulProgram.options).map(([name, option]) => [
      name.includes("_lan") ? name.replace("_lan", "_wan") : `${name}_wan`,
      option,
    ]),
  ),
};

/** Undefined for the library's own presets. */
export function programWith(preset: string): ConfiguredProgram | undefined {
  return [dskitProgram, consulProgram, consulWanProgram].find((program) => program.preset === preset);
}
