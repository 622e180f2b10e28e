import type { Gossip } from "../../../gossip/gossip.ts";

/** The node's metrics in the text format of Prometheus. Those of gossip have the names of CockroachDB's. */
export function metricsText(gossip: Gossip): string {
  const { client, server } = gossip.status();
  const { user, system } = process.cpuUsage();
  const { metrics } = server;
  const rows: readonly Row[] = [
    ["gossip_connections_incoming", "gauge", "Connections that other nodes have opened", server.connections.length],
    ["gossip_connections_outgoing", "gauge", "Connections to other nodes", client.connections.length],
    [
      "gossip_connections_refused",
      "counter",
      "Clients that were forwarded to another node",
      metrics.connectionsRefused,
    ],
    ["gossip_infos_sent", "counter", "Infos sent", metrics.infosSent],
    ["gossip_infos_received", "counter", "Infos received, duplicates included", metrics.infosReceived],
    ["gossip_bytes_sent", "counter", "Protobuf bytes sent", metrics.bytesSent],
    ["gossip_bytes_received", "counter", "Protobuf bytes received", metrics.bytesReceived],
    ["gossip_infos", "gauge", "Infos that the node holds", gossip.store.size],
    ["process_cpu_seconds_total", "counter", "Processor time", (user + system) / 1e6],
    ["process_resident_memory_bytes", "gauge", "Resident memory", process.memoryUsage.rss()],
  ];
  return rows
    .map(([name, type, help, value]) => `# HELP ${name} ${help}.\n# TYPE ${name} ${type}\n${name} ${value}\n`)
    .join("");
}

type Row = readonly [name: string, type: "gauge" | "counter", help: string, value: number];
