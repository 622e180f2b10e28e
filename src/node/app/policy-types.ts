// The types that a user's policy needs, in a simulation and on a real node.

export type { GossipPolicy, PolicyOptions } from "../../gossip/policy/custom.ts";
export type { LinkFacts, LinkPolicy, StampChoice, WaitingInfo } from "../../gossip/policy/link-policy.ts";
export type { Admission, KnownNode, NodeFacts, Peer, Policy } from "../../gossip/policy/policy.ts";
