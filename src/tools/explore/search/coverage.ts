import type { Probe } from "../../../simulation/trace.ts";

/**
 * Records which situations occurred in a run: what happened to connections and why, during which kinds of faults, and
 * how often, in powers of two (as fuzzers count branches). A search prefers runs with new situations.
 */
export function coverageProbe(): Probe & { situations(): string[] } {
  const counts = new Map<string, number>();
  const faults = new Map<string, number>();
  let during = "";
  const note = (what: string) => {
    const name = `${during}${what}`;
    counts.set(name, (counts.get(name) ?? 0) + 1);
  };
  return {
    nodeUp: () => note("node up"),
    nodeDown: () => note("node down"),
    refused: () => note("publication refused"),
    connection: (_, __, event) => {
      // Reasons contain node ids, which must not count as new situations.
      const detail = "cause" in event ? event.cause : "reason" in event ? event.reason.replace(/\d+/g, "#") : "";
      note(`${event.type} ${detail}`);
    },
    fault(_, { kind }, active) {
      faults.set(kind, (faults.get(kind) ?? 0) + (active ? 1 : -1));
      const underWay = [...faults].flatMap(([kind, count]) => (count > 0 ? kind : []));
      during = underWay.length === 0 ? "" : `during ${underWay.sort().join(" and ")}: `;
    },
    situations: () => [...counts].map(([what, count]) => `${what} ×${1 << (31 - Math.clz32(count))}`).sort(),
  };
}
