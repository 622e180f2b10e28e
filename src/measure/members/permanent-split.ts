import type { Time } from "../../kernel/time.ts";
import { isPermanent } from "../../scenario/faults/fault-end.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { ActiveFault } from "../impact/active-fault.ts";
import type { Conditions } from "../world/conditions.ts";
import { connectedComponents } from "../world/paths.ts";
import { victimsOf } from "./alarms.ts";

/**
 * The permanent faults that together leave a node no path to another of its cluster, in the order of their start. No
 * protocol can mend such a split, so it takes no deadline and no update to show it.
 */
export function permanentSplit(
  scenario: Scenario,
  { faults, paths, table }: Pick<Conditions, "faults" | "paths" | "table">,
  end: Time,
): ActiveFault[] {
  const { cluster, faults: planned } = scenario;
  const active = faults.all.filter((fault) => fault.to === null && (fault.severs || paths.isCut(fault)));
  const permanent = active.filter(({ source }) => planned[source] && isPermanent(planned[source], planned, end));
  let needed = permanent;
  if (needed.length === 0) return [];

  const stoppedBy = (some: readonly ActiveFault[]): number[] =>
    some.flatMap(({ action, effect }) => (action === "stops" ? victimsOf(effect) : []));
  const gone = new Set(stoppedBy(permanent));
  // A node that is only restarting still belongs to the cluster.
  const members = [...table.live(), ...stoppedBy(active).filter((node) => !gone.has(node))];
  const clusters = new Set(members.map((node) => cluster.nodes[node - 1]?.cluster));
  // The search has to start from a member.
  const nodes = [...new Set([...members, ...cluster.nodes.map((_, index) => index + 1)])];
  // Datagrams still cross a link of the topology that is cut one way, so the way back may take other links.
  const needsBothWays = paths.hasStreams || !paths.keepsToOverlay();
  const splits = (some: readonly ActiveFault[]): boolean => {
    const isCut = (from: number, to: number) => some.some(({ hitsFrom }) => hitsFrom(from, to));
    const leads = (a: number, b: number) => !isCut(a, b) && !(needsBothWays && isCut(b, a));
    const [forth, back] = [leads, (a: number, b: number) => leads(b, a)].map((joins) =>
      connectedComponents(nodes, joins, (node) => paths.neighboursOf(node)),
    );
    const partOf = (node: number) => `${cluster.nodes[node - 1]?.cluster} ${forth?.get(node)} ${back?.get(node)}`;
    return new Set(members.map(partOf)).size > clusters.size;
  };
  if (!splits(needed) || splits([])) return [];
  for (const barrier of needed.toReversed()) {
    const others = needed.filter((other) => other !== barrier);
    if (splits(others)) needed = others;
  }
  return needed;
}
