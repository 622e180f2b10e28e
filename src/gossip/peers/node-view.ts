import type { Observer } from "../environment.ts";
import type { LinkNode } from "../store/policy-link.ts";

/**
 * A node as its streams see it.
 *
 * Rules: V1 to V4, L1 to L4 (what they need of the node).
 */
export interface NodeView extends LinkNode {
  readonly nodeId: number;
  readonly observer: Observer | null;
  clusterId(): Uint8Array;
  signalTighten(): void;
}
