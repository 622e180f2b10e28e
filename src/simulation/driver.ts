import type { Duration } from "../kernel/time.ts";
import type { Protocol } from "../protocol/protocol.ts";
import type { Probe } from "./trace.ts";
import type { BrokenInvariant, TracedNode } from "./traced.ts";
import type { World, WorldOptions } from "./world.ts";

/**
 * The protocol of one scenario, as runs and measurements see it. Every `Protocol` has the driver in `hosted/`. A protocol that needs more control than
 * `Host` gives, over its processor's jobs or the memory of its messages, has one of its own.
 */
export interface Driver extends Required<Pick<Protocol, "kinds" | "parts" | "metrics">> {
  /** The length of its slowest regular round; Infinity for none. */
  readonly period: Duration;
  /** Whether infos travel over lasting connections, which it reports with `connection`. Otherwise any node may send to any other. */
  readonly hasOverlay: boolean;
  readonly createWorld: (options: WorldOptions) => World;
  /** Watches what `expect.invariants` asks for. `broken` is the first that did not hold. */
  invariants(): { readonly probes: readonly Probe[]; broken(): BrokenInvariant | null };
  /** What a node knows, for a reader who compares two runs; `nodes` are all that have started. */
  knowledgeOf?(node: TracedNode, nodes: readonly number[]): string;
}
