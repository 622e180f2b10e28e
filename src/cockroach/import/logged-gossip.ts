import type { ObservedConnection } from "./cluster.ts";

/** One list in a log: a node's clients or servers, or the connectivity of the cluster. */
export interface LoggedList {
  readonly connections: ObservedConnection[];
  readonly nodes: { readonly id: number; readonly address: string }[];
  /** How many nodes the cluster has; 0 where the list does not say. */
  readonly count: number;
}

/** What logs say of gossip. Clusters change, so of each list only the latest counts, in whichever file it stands. */
export class LoggedGossip {
  readonly #latest = new Map<string, { readonly time: string; readonly list: LoggedList }>();

  /** Returns a list to fill. `time` sorts as text; among equal times the last one read counts. */
  begin(name: string, time: string, count = 0): LoggedList {
    const list = { connections: [], nodes: [], count };
    if (time >= (this.#latest.get(name)?.time ?? "")) this.#latest.set(name, { time, list });
    return list;
  }

  lists(): LoggedList[] {
    return [...this.#latest.values()].map(({ list }) => list);
  }
}
