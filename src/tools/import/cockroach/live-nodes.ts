import { formatIds } from "../../../scenario/cluster/node-words.ts";
import type { Absence, ObservedNode } from "./cluster.ts";

/** What sources say of which nodes are gone. */
export interface NodeStates {
  readonly absent: ReadonlyMap<number, Absence>;
  /** When each node's liveness record expires, in seconds since 1970. */
  readonly expirations: ReadonlyMap<number, number>;
}

/** Seconds. Live nodes renew their records every few seconds; one that is further behind the others' has expired. */
const maxLag = 60;

/** The nodes that run, and in words those that do not. */
export function liveNodes(
  all: readonly ObservedNode[],
  { absent, expirations }: NodeStates,
): { readonly nodes: readonly ObservedNode[]; readonly skipped: string[]; readonly assumed: string[] } {
  const latest = expirations.values().reduce((most, time) => Math.max(most, time), 0);
  const absenceOf = (id: number) =>
    absent.get(id) ?? ((expirations.get(id) ?? latest) < latest - maxLag ? "not live" : null);
  const isStalled = all.every(({ id }) => absenceOf(id) !== null);
  // A cluster that has lost its quorum calls all of its nodes not live.
  const leftOut: readonly Absence[] = isStalled ? ["decommissioned"] : ["decommissioned", "not live"];
  const nodes = all.filter(({ id }) => !leftOut.some((absence) => absence === absenceOf(id)));
  const skipped = leftOut.flatMap((absence) => {
    const ids = all.map(({ id }) => id).filter((id) => absenceOf(id) === absence);
    return ids.length === 0 ? [] : `${formatNodes(ids)}, which ${ids.length === 1 ? "is" : "are"} ${absence}`;
  });
  const assumed = isStalled && nodes.length > 0 ? ["the nodes run, though the source calls none of them live"] : [];
  return { nodes, skipped, assumed };
}

/** "nodes 1 and 5" */
export function formatNodes(ids: readonly number[]): string {
  const words = formatIds(ids, 20);
  return `${ids.length === 1 ? "node" : "nodes"} ${words.endsWith("more") ? words : words.replace(/, (?=[^,]*$)/, " and ")}`;
}
