import type { Extension } from "../gossip/extension/extension.ts";
import type { Info } from "../gossip/info.ts";
import type { GossipOptions } from "../gossip/releases/options.ts";
import type { Resumption } from "../gossip/settings.ts";
import type { Stamp } from "../gossip/stamp.ts";
import type { Request, Response } from "../gossip/wire/messages.ts";
import type { Probe } from "../simulation/trace.ts";
import type { OverlayNode, PeerSlots, TracedStreamEnd } from "../simulation/traced.ts";

/** A probe for runs of CockroachDB's protocol alone, which sees the core's own types. */
export type CockroachProbe = Probe<{
  readonly info: Info;
  readonly message: Request | Response;
  readonly node: TracedGossip;
  readonly end: TracedStreamEnd;
}>;

/**
 * A live view of a node's connections. Its infos are reported by `stored`: looking them up would tick its clock (C3).
 */
export interface TracedGossip extends OverlayNode {
  /** The options of the node's release, with the scenario's overrides. */
  readonly options: GossipOptions;
  /** Set if it began with initial connections. */
  readonly resumption?: Resumption | undefined;
  /** Null under the shipped policy and in a fixed overlay. */
  readonly policyName: string | null;
  /** How long its policy may hold an info back; 0 if it leaves that to the release. */
  readonly longestWait: number;
  /** Whether its policy decides when infos leave. */
  readonly pacesLinks: boolean;
  /** The addresses at which it looks for the cluster. */
  readonly resolvers: readonly string[];
  readonly server: {
    readonly incoming: PeerSlots;
    connectedNodes(): readonly { readonly peerId: number; readonly address: string }[];
  };
  /** Null unless an application runs on the node. */
  readonly extension: Pick<Extension, "links"> | null;
  readonly store: {
    readonly highWater: { get(nodeId: number): Stamp };
    peek(key: string, now: Stamp): Info | undefined;
    held(): readonly Info[];
  };
}
