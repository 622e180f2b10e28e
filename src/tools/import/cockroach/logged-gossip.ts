import type { ObservedConnection } from "./cluster.ts";
import type { ConnectionReport } from "./connection-reports.ts";

/** One list in a log: a node's clients or servers, or the connectivity of the cluster. */
export interface LoggedList extends ConnectionReport {
  allOf?: ConnectionReport["allOf"];
  readonly connections: ObservedConnection[];
  readonly nodes: { readonly id: number; readonly address: string }[];
  /** How many nodes the cluster has; 0 where the list does not say. */
  readonly count: number;
}

/** What logs say of gossip. Clusters change, so of each list only the latest counts, in whichever file it stands. */
export class LoggedGossip {
  readonly #latest = new Map<string, LoggedList>();

  /** Returns a list to fill. Among equal times the last one read counts. */
  begin(name: string, time: number | null, count = 0): LoggedList {
    const list = { connections: [], nodes: [], count, time };
    if ((time ?? 0) >= (this.#latest.get(name)?.time ?? 0)) this.#latest.set(name, list);
    return list;
  }

  lists(): LoggedList[] {
    return [...this.#latest.values()];
  }
}
