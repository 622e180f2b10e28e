import protobuf from "protobufjs/light.js";
import { clusterIdKey, sentinelKey, systemConfigKey } from "../keys.ts";
import { lookupMessage, type MessageName, toInt64 } from "./proto.ts";
import { encodeUtf8 } from "./utf8.ts";

export interface ValueContext {
  /** The 16 bytes of `cluster-id` and `sentinel`. */
  readonly clusterId: Uint8Array;
  /** Ids of the nodes that hold range 1. */
  readonly rangeReplicas: readonly number[];
  /** When the value is published, in nanoseconds since 1970. */
  readonly time: bigint;
  /** For how long a renewed liveness record holds, in nanoseconds. */
  readonly leaseDuration: number;
}

/**
 * The value of a key that nodes publish by themselves, as real nodes can read it. In a simulation only its length
 * counts, and such values are noise; `made` is that noise, and the answer for all other keys.
 *
 * Rules: B.12.
 */
export function readableValue(key: string, made: Uint8Array, context: ValueContext): Uint8Array {
  switch (key) {
    case clusterIdKey:
    case sentinelKey:
      return context.clusterId;
    case "first-range":
      return firstRange(context.rangeReplicas);
    case systemConfigKey:
      return unreadField(made);
    default: {
      const [, kind, id] = /^(liveness|distsql-version|distsql-draining):(\d{1,9})$/.exec(key) ?? [];
      if (kind === "liveness") return liveness(Number(id), context);
      if (kind === "distsql-version") return versionOfDistsql;
      return kind === "distsql-draining" ? draining(false) : made;
    }
  }
}

function firstRange(replicas: readonly number[]): Uint8Array {
  return encode("cockroach.roachpb.RangeDescriptor", {
    range_id: toInt64(1n),
    start_key: new Uint8Array(),
    end_key: endOfFirstRange,
    replicas: replicas.map((id, index) => ({ node_id: id, store_id: id, replica_id: index + 1 })),
    next_replica_id: replicas.length + 1,
  });
}

function liveness(nodeId: number, { time, leaseDuration }: ValueContext): Uint8Array {
  return encode("cockroach.storage.Liveness", {
    node_id: nodeId,
    epoch: toInt64(1n),
    expiration: { wall_time: toInt64(time + BigInt(leaseDuration)), logical: 0 },
  });
}

/** The value of `distsql-draining:`, which tells whether a node is about to stop. */
export function draining(isDraining: boolean): Uint8Array {
  return Uint8Array.of(0x08, isDraining ? 1 : 0);
}

/** Version 21, which also understands no older one: that of 2.1. */
const versionOfDistsql = Uint8Array.of(0x08, 21, 0x10, 21);

/** Where the first range ends: before the liveness records. */
const endOfFirstRange = encodeUtf8("\u0004\u0000liveness-");

/** A message of the same length with nothing in it but a field that no reader knows. */
function unreadField(content: Uint8Array): Uint8Array {
  const overhead = new protobuf.Writer().uint32(unknownTag).uint32(content.length).finish().length;
  return new protobuf.Writer().uint32(unknownTag).bytes(content.subarray(overhead)).finish();
}

/** Field 1000, of bytes. */
const unknownTag = (1000 << 3) | 2;

function encode(name: MessageName, message: object): Uint8Array {
  return lookupMessage(name).encode(message, new protobuf.Writer()).finish();
}
