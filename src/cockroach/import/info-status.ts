import { bytesIn, idIn, isRecord, listIn, numberIn, recordIn, stampIn, textIn } from "./json-values.ts";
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
    observer.info({
      key,
      rawBytes,
      time: stampIn(recordIn(value, "timestamp"), "wallTime"),
      originStamp: stampIn(info, "origStamp"),
      ttlStamp: stampIn(info, "ttlStamp"),
      nodeId,
      hops,
    });
  }
  observeConnections(status, own, observer);
  return entries.length;
}

/** `own` is the node that answers, which the status does not name: the one whose infos came from nobody. */
function observeConnections(status: unknown, own: number, observer: ClusterObserver): void {
  for (const connection of listIn(recordIn(status, "connectivity"), "clientConns")) {
    observer.connection({ client: idIn(connection, "sourceId"), server: idIn(connection, "targetId") });
  }
  for (const outgoing of listIn(recordIn(status, "client"), "connStatus")) {
    const { id, address } = nodeIn(recordIn(outgoing, "connStatus"));
    observer.node({ id, address });
    observer.connection({ client: own, server: id });
  }
  for (const incoming of listIn(recordIn(status, "server"), "connStatus")) {
    const { id, address } = nodeIn(incoming);
    observer.node({ id, address });
    observer.connection({ client: id, server: own });
  }
}

function nodeIn(connection: unknown): { readonly id: number; readonly address: string } {
  return { id: idIn(connection, "nodeId"), address: textIn(connection, "address") };
}
