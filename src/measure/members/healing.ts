import type { Time } from "../../kernel/time.ts";
import { isMemberState } from "../../simulation/membership.ts";
import type { Probe } from "../../simulation/trace.ts";
import type { Conditions } from "../world/conditions.ts";
import { connectedComponents } from "../world/paths.ts";
import type { ViewsProbe } from "./views.ts";

/** What became of a split at the end of a run: `unknown` if there was none, or the run could not go on to see. */
export type SplitOutcome = "healed" | "lasted" | "unknown";

/**
 * Keeps a run going that ends split, until it is whole for one moment or the extra time is over. Live nodes are split
 * while faults leave them no path, or their connections or views form several parts.
 */
export function healingProbe(
  { clusters, deadlines, paths, reach, saturation, table }: Conditions,
  views: Pick<ViewsProbe, "takesForMember"> | null,
  isMembershipComplete: () => boolean,
): Probe & { outcome(): SplitOutcome } {
  /** `views` stops at the end of the run, so later changes are kept here, by observer and peer. */
  const changes = new Map<number, Map<number, boolean>>();
  const restarted = new Set<number>();
  const knows = (observer: number, peer: number): boolean =>
    changes.get(observer)?.get(peer) ?? (!restarted.has(observer) && views?.takesForMember(observer, peer) === true);
  const ofViews = (views ? [knows, (a: number, b: number) => knows(b, a)] : []).map(
    (joins) => (nodes: readonly number[]) => connectedComponents(nodes, joins),
  );
  const tests = [reach.connected, ...ofViews].map((componentsOf) => healingTest(clusters, table, componentsOf));
  let end: Time | null = null;
  let state: "running" | "split" | SplitOutcome = "running";
  const look = (): void => {
    // Every test has to see the sides as they are at the end, so none is skipped.
    if (state === "split" && !tests.map((hasHealed) => hasHealed()).includes(false)) state = "healed";
  };
  return {
    watchesDrain: true,
    ended(time) {
      end = time;
    },
    // The gap between two repetitions of a fault may be shorter than the steps of the extra time.
    fault: look,
    viewChanged(_, node, peer, seen) {
      changes.set(node, (changes.get(node) ?? new Map()).set(peer, isMemberState(seen)));
    },
    nodeDown(_, node) {
      if (end === null) return;
      look();
      changes.delete(node);
      restarted.add(node);
    },
    isWaiting({ time, isIdle, obstacle, hasGivenUp, keepWaiting }) {
      if (state === "running") state = reach.isSplit() || (views && !isMembershipComplete()) ? "split" : "unknown";
      if (state === "split" && paths.barriers.length > 0) state = "lasted";
      look();
      if (state !== "split") return false;
      const isDue = time > (end ?? 0) + deadlines.join + deadlines.detection;
      if (isIdle || hasGivenUp || (isDue && saturation.isOverloaded())) state = "lasted";
      else if (obstacle !== null) state = "unknown";
      else if (!isDue) keepWaiting?.();
      return state === "split";
    },
    outcome: () => (state === "running" || state === "split" ? "unknown" : state),
  };
}

/** Returns a test of whether the sides that its first call found have joined. One side going down heals nothing. */
function healingTest(
  clusters: Conditions["clusters"],
  table: Conditions["table"],
  componentsOf: (nodes: readonly number[]) => ReadonlyMap<number, number>,
): () => boolean {
  let sides: ReadonlyMap<number, number> | undefined;
  return () => {
    const nodes = table.live().filter((node) => sides?.has(node) ?? true);
    const components = componentsOf(nodes);
    sides ??= components;
    const count = (partOf: (node: number) => unknown): number => new Set(nodes.map(partOf)).size;
    return (
      count((node) => sides?.get(node)) === new Set(sides.values()).size &&
      count((node) => components.get(node)) <= count((node) => clusters[node - 1])
    );
  };
}
