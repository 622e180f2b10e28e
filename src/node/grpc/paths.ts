/** The methods by which nodes gossip. */
export const paths = {
  ping: "/cockroach.rpc.Heartbeat/Ping",
  gossip: "/cockroach.gossip.Gossip/Gossip",
} as const;
