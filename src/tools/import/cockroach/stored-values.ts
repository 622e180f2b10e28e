import { decodeMessage, fromInt64, type Int64 } from "../../../gossip/wire/proto.ts";

/**
 * The parts of gossiped values that are needed for a scenario. All decoders throw `WireError` when the bytes are
 * something else.
 */

/** The value of a `store:` key. */
export function decodeStore(value: Uint8Array): { readonly storeId: number; readonly nodeId: number } {
  const message = decodeMessage<{ store_id: number; node: { node_id: number } | null }>(
    "cockroach.roachpb.StoreDescriptor",
    value,
  );
  return { storeId: message.store_id, nodeId: message.node?.node_id ?? 0 };
}

/** The value of a `liveness:` key; `expiration` in nanoseconds since 1970. */
export function decodeLiveness(value: Uint8Array): { readonly nodeId: number; readonly expiration: bigint } {
  const message = decodeMessage<{ node_id: number; expiration: { wall_time: Int64 } | null }>(
    "cockroach.storage.Liveness",
    value,
  );
  return {
    nodeId: message.node_id,
    expiration: message.expiration === null ? 0n : fromInt64(message.expiration.wall_time),
  };
}

/** The value of `first-range`: the ids of the nodes with its replicas. */
export function decodeReplicas(value: Uint8Array): number[] {
  const message = decodeMessage<{ replicas: { node_id: number }[] }>("cockroach.roachpb.RangeDescriptor", value);
  return message.replicas.map(({ node_id }) => node_id);
}

/** The value of `cluster-id` and of the sentinel, 16 bytes, as it is written. */
export function uuidOf(value: Uint8Array): string {
  return value.toHex().replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, "$1-$2-$3-$4-$5");
}
