import { closeCodeOf } from "../../gossip/peers/close-reason.ts";

/** Points from a failed dial to the option that usually causes it. */
export function withHint(reason: string): string {
  const code = closeCodeOf(reason);
  if (code === "foreignCluster") return `${reason} (the nodes have different cluster names)`;
  if (code === "clusterMismatch") return `${reason} (the cluster has no name, or a different one)`;
  if (reason.includes("altnames")) return `${reason.trim()} (tlsServerName sets the name to expect)`;
  if (code === "lost" || reason.includes("wrong version number"))
    return `${reason.trim()} (do both nodes use TLS with the same CA, or neither?)`;
  return reason;
}

export const ownIdHint =
  "answered with this node's own id (to start alone behind a load balancer, add the node's own address to join)";

export const reusedAddress = "the address now belongs to another cluster";
