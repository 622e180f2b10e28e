import type { Time } from "../kernel/time.ts";
import { isPermanent } from "../scenario/faults/fault-end.ts";
import type { Scenario } from "../scenario/scenario.ts";
import type { Conditions } from "./conditions.ts";
import type { ActiveFault } from "./impact/active-fault.ts";
import { connectedComponents } from "./paths.ts";

/**
 * The faults that never end and together leave the live nodes of a cluster no path, in the order of their start; none
 * if a path remains. No protocol can mend such a split, so it needs neither a deadline nor an update to show it.
 */
export function permanentSplit(
  { cluster, faults: planned }: Scenario,
  { faults, paths, table }: Pick<Conditions, "faults" | "paths" | "table">,
  end: Time,
): ActiveFault[] {
  const nodes = cluster.nodes.map((_, index) => index + 1);
  // Datagrams still cross a link of the topology that is cut one way, and only deliveries show whether that is enough.
  const needsBothWays = paths.hasStreams || !paths.keepsToOverlay();
  const splits = (some: readonly ActiveFault[]): boolean => {
    const isCut = (from: number, to: number) => some.some(({ hitsFrom }) => hitsFrom(from, to));
    const joins = (a: number, b: number) =>
      needsBothWays ? !isCut(a, b) && !isCut(b, a) : !isCut(a, b) || !isCut(b, a);
    const components = connectedComponents(nodes, joins, (node) => paths.neighboursOf(node));
    const clusters = new Set(table.live().map((node) => cluster.nodes[node - 1]?.cluster));
    const parts = new Set(table.live().map((node) => `${cluster.nodes[node - 1]?.cluster} ${components.get(node)}`));
    return parts.size > clusters.size;
  };
  let needed = faults.all.filter(({ to, severs, source, effect }) => {
    const [fault, blocks] = [planned[source], severs || ("only" in effect && !paths.hasStreams)];
    return to === null && blocks && fault !== undefined && isPermanent(fault, planned, end);
  });
  if (needed.length === 0 || !splits(needed) || splits([])) return [];
  for (const fault of needed.toReversed()) {
    const others = needed.filter((other) => other !== fault);
    if (splits(others)) needed = others;
  }
  return needed;
}
