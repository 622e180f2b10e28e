import { isRecord } from "../../../kernel/json.ts";
import { reportTime } from "./connection-reports.ts";
import { bytesIn, idIn, listIn, numberIn, recordIn, stampIn, textIn } from "./json-values.ts";
import type { ClusterObserver } from "./observer.ts";

/**
 * Feeds the observer with an `InfoStatus`: what a node answers to `/_status/gossip/local`, as plain JSON. Field names
 * may be those of the protobuf files (`orig_stamp`), as in a debug zip, and 64-bit integers numbers or texts. Returns
 * how many infos it has; null when it is something else.
 */
export function observeInfoStatus(status: unknown, observer: ClusterObserver): number | null {
  const infos = recordIn(status, "infos");
  if (infos === null) return null;
  const entries = Object.entries(infos);
  let own = 0;
  let latest = 0n;
  for (const [key, info] of entries) {
    const value = recordIn(info, "value");
    const nodeId = idIn(info, "nodeId");
    const rawBytes = bytesIn(value, "rawBytes");
    if (!isRecord(info) || rawBytes === null) {
      observer.skip(`${JSON.stringify(key)}: expected an info with a value of base64`);
      continue;
    }
    const hops = numberIn(info, "hops");
    if (hops === 0 && numberIn(info, "peerId") === 0 && nodeId > 0) own = nodeId;
    const originStamp = stampIn(info, "origStamp");
    if (originStamp !== null && originStamp > latest) latest = originStamp;
    const time = stampIn(recordIn(value, "timestamp"), "wallTime");
    observer.info({ key, rawBytes, time, originStamp, ttlStamp: stampIn(info, "ttlStamp"), nodeId, hops });
  }
  observeConnections(status, own, reportTime(latest), observer);
  return entries.length;
}

/** `own` is the node that answers, which the status does not name: the one whose infos came from nobody. */
function observeConnections(status: unknown, own: number, time: number | null, observer: ClusterObserver): void {
  const gossiped = listIn(recordIn(status, "connectivity"), "clientConns");
  observer.connections({
    connections: gossiped.map((each) => ({ client: idIn(each, "sourceId"), server: idIn(each, "targetId") })),
    time,
  });
  for (const role of ["client", "server"] as const) {
    const section = recordIn(status, role);
    if (section === null) continue;
    const peers = listIn(section, "connStatus").map((each) => nodeIn(recordIn(each, "connStatus") ?? each));
    for (const peer of peers) observer.node(peer);
    const connections = peers.map(({ id }) => ({ client: id, server: id, [role]: own }));
    observer.connections({ connections, time, allOf: { role, node: own } });
  }
}

function nodeIn(connection: unknown): { readonly id: number; readonly address: string } {
  return { id: idIn(connection, "nodeId"), address: textIn(connection, "address") };
}
