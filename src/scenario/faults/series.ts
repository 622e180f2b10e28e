import type { Fault } from "./settings.ts";

/** More similar faults than this are reported together. */
const maxApart = 5;

/**
 * The indices of the faults that are measured and reported as one recurring fault: many outages, or many faults of
 * another kind. Every other fault is a series of its own.
 */
export function faultSeries(faults: readonly Fault[]): number[][] {
  const families = new Map<string | number, number[]>();
  for (const [index, fault] of faults.entries()) {
    const family = fault.kind === "churn" ? index : "each" in fault && fault.kind !== "upgrade" ? "outage" : fault.kind;
    families.getOrInsert(family, []).push(index);
  }
  return [...families.values()]
    .flatMap((members) => (members.length > maxApart ? [members] : members.map((index) => [index])))
    .sort(([a = 0], [b = 0]) => a - b);
}
