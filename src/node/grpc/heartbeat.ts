import protobuf from "protobufjs/light.js";
import { type ServerVersion, type VersionMessage, versionFromMessage } from "../../gossip/wire/descriptors.ts";
import { decodeMessage, fromInt64, type Int64, lookupMessage, toInt64 } from "../../gossip/wire/proto.ts";

/** Sent by a client before it opens a stream, and every few seconds from then on. */
export interface Ping {
  /** What the sender has measured of the server's clock. */
  readonly offset: ClockOffset;
  /** Where the sender serves. */
  readonly address: string;
  /** Clock offset that the sender tolerates, in nanoseconds; 0: not compared. */
  readonly maxOffset: bigint;
  /** 16 bytes; empty when the message has none. */
  readonly clusterId: Uint8Array;
  readonly version: ServerVersion | null;
  /** To be sent back; by default empty. */
  readonly text?: string;
  /** The node that the sender means to reach; without it, any. */
  readonly targetId?: number;
}

/** By how much a clock is ahead, in nanoseconds, and when that was measured, in nanoseconds since 1970. */
export interface ClockOffset {
  readonly offset: bigint;
  readonly uncertainty: bigint;
  readonly measuredAt: bigint;
}

/** The value that stands for no measurement. */
export const unmeasured: ClockOffset = { offset: 0n, uncertainty: 0n, measuredAt: 0n };

export interface Pong {
  /** The server's clock, in nanoseconds since 1970. */
  readonly time: bigint;
  readonly version: ServerVersion | null;
  /** The ping's text, echoed; empty by default. */
  readonly text?: string;
  /** Tells a node that was started with `--cluster-name` not to compare names. */
  readonly isOfAnyCluster?: true;
}

/**
 * The version that gossipsim gives. CockroachDB refuses a peer whose version is below the cluster's active one, and
 * accepts any that is higher. Development builds add a million to their major version.
 */
export const announcedVersion: ServerVersion = { major: 2_000_000, minor: 0, patch: 0, unstable: 0 };

/**
 * Any maximum clock offset that differs from its own makes a CockroachDB server of version 2.1 end its process, except
 * this.
 */
export const anyMaxOffset = 0n;

export function encodePing({ offset, address, maxOffset, clusterId, version, text = "", targetId }: Ping): Uint8Array {
  return encode("cockroach.rpc.PingRequest", {
    ping: text,
    offset: {
      offset: toInt64(offset.offset),
      uncertainty: toInt64(offset.uncertainty),
      measured_at: toInt64(offset.measuredAt),
    },
    addr: address,
    max_offset_nanos: toInt64(maxOffset),
    cluster_id: clusterId,
    ...versionField(version),
    ...(targetId === undefined ? {} : { target_node_id: targetId }),
  });
}

/** @throws WireError if the bytes are no PingRequest */
export function decodePing(bytes: Uint8Array): Ping {
  const raw = decodeMessage<RawPing>("cockroach.rpc.PingRequest", bytes);
  const { offset } = raw;
  return {
    offset:
      offset === null
        ? unmeasured
        : {
            offset: fromInt64(offset.offset),
            uncertainty: fromInt64(offset.uncertainty),
            measuredAt: fromInt64(offset.measured_at),
          },
    address: raw.addr,
    maxOffset: fromInt64(raw.max_offset_nanos),
    clusterId: new Uint8Array(raw.cluster_id),
    version: raw.server_version && versionFromMessage(raw.server_version),
    ...(raw.ping === "" ? {} : { text: raw.ping }),
    ...(raw.target_node_id === 0 ? {} : { targetId: raw.target_node_id }),
  };
}

export function encodePong({ time, version, text = "", isOfAnyCluster }: Pong): Uint8Array {
  return encode("cockroach.rpc.PingResponse", {
    pong: text,
    server_time: toInt64(time),
    ...versionField(version),
    ...(isOfAnyCluster ? { disable_cluster_name_verification: true } : {}),
  });
}

/** @throws WireError if the bytes are no PingResponse */
export function decodePong(bytes: Uint8Array): Pong {
  const raw = decodeMessage<RawPong>("cockroach.rpc.PingResponse", bytes);
  return {
    time: fromInt64(raw.server_time),
    version: raw.server_version && versionFromMessage(raw.server_version),
    ...(raw.pong === "" ? {} : { text: raw.pong }),
  };
}

interface RawPing {
  readonly ping: string;
  readonly target_node_id: number;
  readonly offset: { readonly offset: Int64; readonly uncertainty: Int64; readonly measured_at: Int64 } | null;
  readonly addr: string;
  readonly max_offset_nanos: Int64;
  readonly cluster_id: Uint8Array;
  readonly server_version: VersionMessage | null;
}

interface RawPong {
  readonly pong: string;
  readonly server_time: Int64;
  readonly server_version: VersionMessage | null;
}

function versionField(version: ServerVersion | null): object {
  if (version === null) return {};
  const { major, minor, patch, unstable } = version;
  return { server_version: { major_val: major, minor_val: minor, patch, unstable } };
}

function encode(name: "cockroach.rpc.PingRequest" | "cockroach.rpc.PingResponse", message: object): Uint8Array {
  return lookupMessage(name).encode(message, new protobuf.Writer()).finish();
}
