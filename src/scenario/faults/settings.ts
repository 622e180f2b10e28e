import type { Release } from "../../gossip/releases/versions.ts";
import type { Duration, Time } from "../../kernel/time.ts";
import type { PolicyName } from "../cockroach/settings.ts";
import type { Distribution } from "../distribution.ts";
import type { Degradation } from "./degradation.ts";

export type Fault =
  | (FaultTimes & {
      readonly kind: "partition";
      /** By which it can be healed; null: only with all others. */
      readonly name: string | null;
      /** Infinity: until it is healed. */
      readonly for: Duration;
      /** Node ids of each side; nodes in none of them reach everybody. */
      readonly sides: readonly (readonly number[])[];
    })
  | (FaultTimes & {
      /** What `from` sends to `to` is lost; the other way passes. */
      readonly kind: "one-way";
      readonly name: string | null;
      readonly for: Duration;
      /** Node ids. */
      readonly from: readonly number[];
      readonly to: readonly number[];
    })
  | (FaultTimes & {
      readonly kind: "heal";
      /** Names of partitions; null: all. */
      readonly partitions: readonly string[] | null;
    })
  | (FaultTimes & {
      /** The machine fails with its process: peers are not notified, and packets to it are lost. */
      readonly kind: "powerOff";
      readonly nodes: Affected;
      readonly each: Duration;
      /** Time until the node comes back, with empty memory; null: never. */
      readonly restart: Duration | null;
    })
  | (FaultTimes & {
      /** The process is killed; its machine resets the connections, so peers notice immediately. */
      readonly kind: "crash";
      readonly nodes: Affected;
      /** Time from one node to the next; 0: all at once. */
      readonly each: Duration;
      /** Time until the node comes back; null: never. */
      readonly restart: Duration | null;
      /** Whether it comes back with empty memory, or with what it held, its connections being gone. */
      readonly memory: "lost" | "kept";
    })
  | (FaultTimes & {
      readonly kind: "stop";
      readonly nodes: Affected;
      readonly each: Duration;
      /**
       * How long a node continues after announcing that it will stop; it announces this only if the time is more than
       * 0.
       */
      readonly drain: Duration;
      /** Counted from its end. */
      readonly restart: Duration | null;
      readonly memory: "lost" | "kept";
    })
  | (FaultTimes & {
      /** Stops nodes and starts them again as another release, newer or older. */
      readonly kind: "upgrade";
      readonly nodes: Affected;
      readonly to: Release;
      /** Absent: each node keeps its own. */
      readonly policy?: PolicyName;
      readonly each: Duration;
      /** How long a node continues after announcing that it will stop. */
      readonly drain: Duration;
      /** Counted from its end. */
      readonly restart: Duration;
    })
  | (FaultTimes & {
      readonly kind: "pause";
      readonly nodes: Affected;
      readonly each: Duration;
      /** Infinity: for good. */
      readonly for: Duration;
    })
  | (FaultTimes & {
      readonly kind: "slow";
      readonly nodes: Affected;
      /** Factor on the time that its processor takes. */
      readonly factor: number;
      readonly for: Duration;
    })
  | (FaultTimes & {
      readonly kind: "clock";
      readonly nodes: Affected;
      /** By how much the wall clock is ahead; negative: behind. */
      readonly offset: Duration;
      /** By how much it gains in a nanosecond; negative: loses. */
      readonly drift: number;
      readonly for: Duration;
    })
  | {
      /** Outages at random moments, a Poisson process. */
      readonly kind: "churn";
      readonly at: Time;
      readonly until: Time;
      /** Node ids. */
      readonly nodes: readonly number[];
      /** Mean time from one outage to the next. */
      readonly every: Duration;
      readonly down: Duration | Distribution;
      /** So many of `nodes` are left up; one node of the cluster is in any case. */
      readonly keep: number;
      readonly by: "crash" | "stop" | "powerOff";
    }
  | LinkFault;

/** Something between hosts becomes worse, or nothing passes there; `for` is Infinity where it never ends. */
export type LinkFault =
  | (FaultTimes & Degradation & { readonly kind: "degrade"; readonly for: Duration; readonly reach: LinkReach })
  | (FaultTimes & {
      readonly kind: "linkDown";
      readonly for: Duration;
      readonly reach: LinkReach;
      readonly only?: "udp";
    });

/** The affected connections: between node ids, or over the link between two sites of a graph (indices into `sites`). */
export type LinkReach =
  | {
      readonly kind: "between";
      readonly from: readonly number[];
      readonly to: readonly number[];
      readonly oneWay: boolean;
    }
  | { readonly kind: "nodes"; readonly nodes: readonly number[] }
  | { readonly kind: "link"; readonly from: number; readonly to: number; readonly oneWay: boolean };

/**
 * When a fault happens: at `at`, or at a random moment of the `within` after it; `times` times, the beginnings `every`
 * apart.
 */
export interface FaultTimes {
  readonly at: Time;
  readonly within: Duration;
  /** Null: once. */
  readonly every: Duration | null;
  readonly times: number;
}

/** Node ids, or how many to draw by seed from the live ones, or from those of `of` that live. */
export type Affected =
  | readonly number[]
  | {
      readonly random: number;
      readonly of: readonly number[] | null;
      /** The best-connected nodes are taken instead of random ones. */
      readonly byDegree?: true;
    };

/** Whether the fault hits the best-connected nodes. */
export function hitsHubs(fault: Fault): boolean {
  return "nodes" in fault && "byDegree" in fault.nodes;
}

/** Whether nodes come back from this outage with their memory. */
export function keepsMemory(fault: object): boolean {
  return "memory" in fault && fault.memory === "kept";
}
