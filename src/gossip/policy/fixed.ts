import type { PolicyFactory } from "./policy.ts";

/** One node's part of a fixed overlay. Each connection is in `dials` at one end and in `admits` at the other. */
export interface Neighbours {
  readonly dials: readonly string[];
  readonly admits: readonly string[];
}

/**
 * A fixed overlay: the node has exactly these connections, and never bootstraps, forwards, tightens or culls.
 *
 * Rules: T1, M2 to M4, V4.1 (it switches them off).
 */
export function fixedPolicy({ dials, admits }: Neighbours): PolicyFactory {
  const admitted = new Set(admits);
  const limits = { outgoing: dials.length, incoming: admitted.size };
  return () => ({
    peers: () => dials,
    bootstraps: () => false,
    followsForward: () => false,
    shortcut: () => null,
    cull: () => null,
    admit: ({ address }) => (admitted.has(address) ? "accept" : "reject"),
    limits: () => limits,
  });
}
