import { factor, rate, share } from "../fields.ts";

/** What can become worse between hosts. */
export interface Degradation {
  /** Factor on the latency, at least 1. */
  readonly latency: number;
  /** Share of segments lost on top of others. */
  readonly loss: number;
  /** Share of segments that arrive twice. */
  readonly duplicate: number;
  /** Bits per second of all that passes in one direction; Infinity for no limit. */
  readonly rate: number;
}

export function degradationFields() {
  return {
    // At least 1, since a faster network is not a fault.
    latency: factor(1, 1000).exactOptional().describe("Factor on the latency, such as `x3`."),
    loss: share().exactOptional().describe("Additional packet loss."),
    duplicate: share().exactOptional().describe("Share of segments duplicated; copies count as `wire.retransmitted`."),
    rate: rate()
      .exactOptional()
      .describe("Capacity in each direction, shared by all connections; with `nodes`, in and out of each node."),
  };
}

const none: Degradation = { latency: 1, loss: 0, duplicate: 0, rate: Number.POSITIVE_INFINITY };

/** Fills in defaults. Calls `onProblem` when nothing becomes worse. */
export function resolveDegradation(declared: Partial<Degradation>, onProblem: (problem: string) => void): Degradation {
  const properties = Object.keys(none) as (keyof Degradation)[];
  const resolved: { -readonly [Name in keyof Degradation]: number } = { ...none };
  for (const name of properties) resolved[name] = declared[name] ?? none[name];
  if (properties.every((name) => resolved[name] === none[name])) {
    onProblem(`expected what becomes worse, one of ${properties.map((name) => `"${name}"`).join(", ")}`);
  }
  return resolved;
}
