import type { Duration } from "../../kernel/time.ts";
import type { Fault, LinkReach } from "../../scenario/faults/settings.ts";

/**
 * What a fault does and to what, all random choices made: nodes are ids, sites are indices. A fault that strikes
 * several times has an effect each time.
 */
export type FaultEffect =
  | { readonly kind: "partition"; readonly sides: readonly (readonly number[])[] }
  | { readonly kind: "one-way"; readonly from: readonly number[]; readonly to: readonly number[] }
  | { readonly kind: "crash" | "stop"; readonly nodes: readonly number[]; readonly memory: "lost" | "kept" }
  | {
      readonly kind: "upgrade";
      readonly nodes: readonly number[];
      readonly to: Extract<Fault, { kind: "upgrade" }>["to"];
      readonly policy?: string;
    }
  | { readonly kind: "pause" | "powerOff"; readonly nodes: readonly number[] }
  | { readonly kind: "slow"; readonly nodes: readonly number[]; readonly factor: number }
  | { readonly kind: "clock"; readonly nodes: readonly number[]; readonly offset: Duration; readonly drift: number }
  | {
      readonly kind: "degrade";
      readonly reach: LinkReach;
      readonly latency: number;
      readonly loss: number;
      readonly duplicate: number;
      readonly rate: number;
    }
  | { readonly kind: "linkDown"; readonly reach: LinkReach; readonly only?: "udp" };
