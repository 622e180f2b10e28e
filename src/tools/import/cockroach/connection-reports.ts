import type { ObservedConnection, ObservedInfo } from "./cluster.ts";

/** The connections that one source lists at one moment. */
export interface ConnectionReport {
  readonly connections: readonly ObservedConnection[];
  /** Milliseconds since 1970; null if unknown. */
  readonly time: number | null;
  /** Set if these are all the connections in which that node has that role. */
  readonly allOf?: { readonly role: keyof ObservedConnection; readonly node: number } | undefined;
}

/** The reported connections, sorted, except those that a later list of either end no longer has. */
export function latestConnections(reports: readonly ConnectionReport[]): ObservedConnection[] {
  const lastList = { client: new Map<number, number>(), server: new Map<number, number>() };
  for (const { time, allOf } of reports) {
    if (time === null || allOf === undefined) continue;
    const times = lastList[allOf.role];
    times.set(allOf.node, Math.max(time, times.get(allOf.node) ?? 0));
  }
  const found = new Map<string, ObservedConnection>();
  for (const { connections, time } of reports) {
    for (const { client, server } of connections) {
      const listedAt = Math.max(lastList.client.get(client) ?? 0, lastList.server.get(server) ?? 0);
      if (client > 0 && server > 0 && client !== server && (time === null || time >= listedAt))
        found.set(`${client} ${server}`, { client, server });
    }
  }
  return [...found.values()].sort((a, b) => a.client - b.client || a.server - b.server);
}

/** What nodes publish in their `gossip-clients:` keys. */
export function publishedReports(infos: readonly ObservedInfo[]): ConnectionReport[] {
  return infos.flatMap(({ key, value, originStamps }): ConnectionReport[] => {
    const client = Number(/^gossip-clients:(\d{1,9})$/.exec(key)?.[1] ?? 0);
    if (client === 0) return [];
    const servers = new TextDecoder().decode(value).split(",");
    const connections = servers.filter((id) => /^\d{1,9}$/.test(id)).map((id) => ({ client, server: Number(id) }));
    return [{ connections, time: reportTime(originStamps.at(-1) ?? 0n), allOf: { role: "client", node: client } }];
  });
}

/** `stamp` is in nanoseconds since 1970, or 0 if unknown. */
export function reportTime(stamp: bigint): number | null {
  return stamp > 0n ? Number(stamp / 1_000_000n) : null;
}

/** One list in a log: a node's clients or servers, or the connectivity of the cluster. */
export interface LoggedList extends ConnectionReport {
  allOf?: ConnectionReport["allOf"];
  readonly connections: ObservedConnection[];
  readonly nodes: { readonly id: number; readonly address: string }[];
  /** How many nodes the cluster has; 0 where the list does not say. */
  readonly count: number;
}
