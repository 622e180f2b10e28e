// What protobufjs reads from the same bytes by the .proto files, in the shapes of `plainRequest`, `plainResponse` and `plainInfo`.

import { stampOf } from "../../src/gossip/stamp.ts";
import { decodeMessage, fromInt64, type Int64, WireError } from "../../src/gossip/wire/proto.ts";
import { hex } from "./messages-support.ts";

interface RawInfo {
  readonly value: { readonly raw_bytes: Uint8Array; readonly timestamp: { readonly wall_time: Int64 } | null } | null;
  readonly orig_stamp: Int64;
  readonly ttl_stamp: Int64;
  readonly hops: number;
  readonly node_id: number;
  readonly peer_id: number;
}

/** The fields of a Request and of a Response. */
interface RawMessage {
  readonly node_id: number;
  readonly addr: { readonly address_field: string } | null;
  readonly alternate_addr: { readonly address_field: string } | null;
  readonly alternate_node_id: number;
  readonly high_water_stamps: Record<string, Int64>;
  readonly delta: Record<string, RawInfo>;
  readonly cluster_id: Uint8Array;
}

export function referenceRequest(bytes: Uint8Array) {
  const raw = decodeMessage<RawMessage>("cockroach.gossip.Request", bytes);
  const id = hex(raw.cluster_id);
  if (id.length !== 0 && id.length !== 32) throw new WireError("malformed cockroach.gossip.Request: cluster_id");
  const identity = { address: raw.addr?.address_field ?? "", clusterId: id.padEnd(32, "0") };
  return { kind: "request-first", identity: raw.addr === null && id === "" ? null : identity, ...contentOf(raw) };
}

export function referenceResponse(bytes: Uint8Array) {
  const raw = decodeMessage<RawMessage>("cockroach.gossip.Response", bytes);
  const alternate = raw.alternate_addr && { address: raw.alternate_addr.address_field, nodeId: raw.alternate_node_id };
  return { kind: "response-first", alternate, ...contentOf(raw) };
}

export function referenceInfo(bytes: Uint8Array) {
  return infoOf("key", decodeMessage<RawInfo>("cockroach.gossip.Info", bytes));
}

function contentOf(raw: RawMessage) {
  return {
    nodeId: raw.node_id,
    stamps: Object.entries(raw.high_water_stamps)
      .map(([nodeId, value]) => [Number(nodeId), stamp(value)] as const)
      .sort(([a], [b]) => a - b),
    delta: Object.entries(raw.delta)
      .sort(([a], [b]) => Buffer.compare(Buffer.from(a), Buffer.from(b)))
      .map(([key, info]) => infoOf(key, info)),
  };
}

function infoOf(key: string, raw: RawInfo) {
  return {
    key,
    value: { bytes: hex(raw.value?.raw_bytes ?? new Uint8Array()), time: stamp(raw.value?.timestamp?.wall_time) },
    originStamp: stamp(raw.orig_stamp),
    ttlStamp: stamp(raw.ttl_stamp),
    nodeId: raw.node_id,
    hops: raw.hops,
    peerId: raw.peer_id,
  };
}

const stamp = (value: Int64 | undefined) => stampOf(value === undefined ? 0n : fromInt64(value));
