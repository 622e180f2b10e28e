// What each kind of fault does. Measurements, causes and figures read this table, and classify no fault themselves.

import type { Fault, LinkReach } from "./settings.ts";

/**
 * What a fault does to its nodes or links:
 * - `stops`: the nodes are down.
 * - `pauses`: the nodes are live, but do not run.
 * - `cuts`: nothing passes.
 * - `drops`: some packets are lost, but connections still work.
 * - `slows`: nothing is lost; nodes or links only take longer.
 * - `skews`: the nodes' wall clocks are wrong.
 * - `heals`: it ends other faults.
 */
export type FaultAction = "stops" | "pauses" | "cuts" | "drops" | "slows" | "skews" | "heals";

/** What the table needs of a fault. A planned fault has it, and so has each of its effects in a run. */
type Described<Of extends Fault> = Of extends Fault
  ? Pick<Of, Extract<keyof Of, "kind" | "sides" | "from" | "reach" | "only" | "loss">> &
      (Of extends { kind: "one-way" } ? Pick<Of, "to"> : unknown)
  : never;

export type DescribedFault = Described<Fault>;

interface FaultKind<Of> {
  /** Its name in a figure. */
  readonly noun: string;
  readonly action: FaultAction | ((fault: Of) => FaultAction);
  /** The links that it acts on; null if it acts on nodes. */
  readonly links: ((fault: Of) => LinkReach[]) | null;
  /** Whether what it `drops` is every datagram, and nothing else. */
  readonly cutsDatagrams?: (fault: Of) => boolean;
}

const faultKinds: { readonly [Kind in Fault["kind"]]: FaultKind<Extract<DescribedFault, { kind: Kind }>> } = {
  crash: { noun: "crash", action: "stops", links: null },
  stop: { noun: "stop", action: "stops", links: null },
  powerOff: { noun: "power off", action: "stops", links: null },
  upgrade: { noun: "upgrade", action: "stops", links: null },
  churn: { noun: "churn", action: "stops", links: null },
  pause: { noun: "pause", action: "pauses", links: null },
  slow: { noun: "slowdown", action: "slows", links: null },
  clock: { noun: "clock skew", action: "skews", links: null },
  heal: { noun: "heal", action: "heals", links: null },
  partition: {
    noun: "partition",
    action: "cuts",
    links: ({ sides }) =>
      sides.slice(1).map((to, at) => ({ kind: "between", from: sides.slice(0, at + 1).flat(), to, oneWay: false })),
  },
  "one-way": {
    noun: "partition",
    action: "cuts",
    links: ({ from, to }) => [{ kind: "between", from, to, oneWay: true }],
  },
  linkDown: {
    noun: "link down",
    action: ({ only }) => (only ? "drops" : "cuts"),
    links: ({ reach }) => [reach],
    cutsDatagrams: ({ only }) => only === "udp",
  },
  degrade: {
    noun: "degradation",
    action: ({ loss }) => (loss >= 1 ? "cuts" : loss > 0 ? "drops" : "slows"),
    links: ({ reach }) => [reach],
  },
};

function kindOf({ kind }: DescribedFault): FaultKind<DescribedFault> {
  return faultKinds[kind] as FaultKind<DescribedFault>;
}

export function nounOf(fault: DescribedFault): string {
  return kindOf(fault).noun;
}

export function actionOf(fault: DescribedFault): FaultAction {
  const { action } = kindOf(fault);
  return typeof action === "string" ? action : action(fault);
}

/** Null for a fault that acts on nodes. */
export function linksHit(fault: DescribedFault): LinkReach[] | null {
  return kindOf(fault).links?.(fault) ?? null;
}

export function cutsDatagrams(fault: DescribedFault): boolean {
  return kindOf(fault).cutsDatagrams?.(fault) ?? false;
}

/** Whether a fault keeps running nodes from reaching each other over TCP. */
export function isCut(fault: DescribedFault): boolean {
  return actionOf(fault) === "cuts";
}
