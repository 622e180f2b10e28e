import protobuf from "protobufjs/light.js";
import { decodeMessage, fromInt64, type Int64, lookupMessage, toInt64 } from "./proto.ts";
import { fieldLength } from "./varint.ts";

/**
 * A node's description of itself: the value of its `node:<id>` key.
 *
 * Rules: A.1.
 */
export interface NodeDescriptor {
  readonly nodeId: number;
  /** Host and port; empty in the descriptor of a node that was removed. The network is always TCP. */
  readonly address: string;
  /** Free labels, such as "ssd". */
  readonly attrs: readonly string[];
  /** From the widest tier to the narrowest. */
  readonly locality: readonly Tier[];
  readonly serverVersion: ServerVersion;
  readonly buildTag: string;
  /** When the process started, in nanoseconds since 1970; a signed 64-bit number. */
  readonly startedAt: bigint;
  /** Addresses to prefer for nodes that share the tier. */
  readonly localityAddresses: readonly LocalityAddress[];
}

export interface Tier {
  readonly key: string;
  readonly value: string;
}

export interface ServerVersion {
  readonly major: number;
  readonly minor: number;
  readonly patch: number;
  readonly unstable: number;
}

export interface LocalityAddress {
  readonly address: string;
  readonly tier: Tier;
}

/** The release that last changed the fields of a descriptor; "2.0" stands for all older ones too. */
export type DescriptorFields = "2.0" | "2.1" | "19.2" | "22.1";

/**
 * The descriptor's bytes, to the byte as the original of that release writes them. Build tag, start time and locality
 * addresses came with 2.1, cluster name and SQL address with 19.2, the HTTP address with 22.1. Both addresses are the
 * node's own here.
 *
 * @throws RangeError if `startedAt` does not fit in 64 bits
 */
export function encodeNodeDescriptor(descriptor: NodeDescriptor, fields: DescriptorFields): Uint8Array {
  // A writer of its own, because the default one returns a Buffer.
  return lookupMessage("cockroach.roachpb.NodeDescriptor")
    .encode(nodeMessage(descriptor, fields), new protobuf.Writer())
    .finish();
}

function nodeMessage(descriptor: NodeDescriptor, fields: DescriptorFields): object {
  if (fields === "2.0") return baseMessage(descriptor);
  if (fields === "2.1") return fullMessage(descriptor);
  const address = addressMessage(descriptor.address);
  const since192 = { ...fullMessage(descriptor), cluster_name: "", sql_address: address };
  return fields === "19.2" ? since192 : { ...since192, http_address: address };
}

/** Pads a descriptor with a label to about `size` bytes, unless it is that long already. */
export function filledNodeDescriptor(
  descriptor: NodeDescriptor,
  fields: DescriptorFields,
  size: number,
): NodeDescriptor {
  const rest = size - encodeNodeDescriptor(descriptor, fields).length;
  let length = rest;
  // The labels' own field is there already, with a length of one byte.
  while (length > 0 && fieldLength(fieldLength(length)) - 2 > rest) length--;
  return length <= 0 ? descriptor : { ...descriptor, attrs: [...descriptor.attrs, filler(length, descriptor.nodeId)] };
}

/** How full and how busy a store is; bytes are whole numbers. */
export interface StoreCapacity {
  readonly capacity: number;
  readonly available: number;
  readonly used: number;
  readonly logicalBytes: number;
  readonly ranges: number;
  readonly leases: number;
  readonly queriesPerSecond: number;
  readonly writesPerSecond: number;
}

/**
 * The value of a `store:` key, of `size` bytes or, where the real fields take more, as many as these. What releases
 * since 2.1 added (file system, I/O thresholds, CPU) is filled up with text that compresses like them. `changes` makes
 * successive descriptors of a store differ.
 */
export function encodeStoreDescriptor(store: {
  readonly storeId: number;
  readonly node: NodeDescriptor;
  readonly fields: DescriptorFields;
  readonly size: number;
  readonly changes: number;
  /** Without it, that of a made-up store. */
  readonly capacity?: StoreCapacity;
}): Uint8Array {
  const { storeId, node, fields, size, changes, capacity = madeUpCapacity(changes) } = store;
  const percentiles = { p10: 0, p25: 0, p50: 1e6, p75: 3e7, p90: 6e7 };
  const message = {
    store_id: storeId,
    attrs: { attrs: [] },
    node: nodeMessage(node, fields),
    capacity: {
      capacity: toInt64(BigInt(capacity.capacity)),
      available: toInt64(BigInt(capacity.available)),
      range_count: capacity.ranges,
      lease_count: capacity.leases,
      writes_per_second: capacity.writesPerSecond,
      bytes_per_replica: percentiles,
      writes_per_replica: percentiles,
      used: toInt64(BigInt(capacity.used)),
      logical_bytes: toInt64(BigInt(capacity.logicalBytes)),
      ...(fields === "2.0" ? {} : { queries_per_second: capacity.queriesPerSecond }),
    },
  };
  const type = lookupMessage("cockroach.roachpb.StoreDescriptor");
  const real = type.encode(message, new protobuf.Writer()).finish();
  const rest = size - real.length;
  let length = rest;
  while (length >= 0 && fieldLength(fieldLength(length)) > rest) length--;
  if (length < 0) return real;
  const properties = { dir: filler(length, storeId * 65_537 + changes) };
  return type.encode({ ...message, properties }, new protobuf.Writer()).finish();
}

function madeUpCapacity(changes: number): StoreCapacity {
  const tebibyte = 1024 * 1024 * 1024 * 1024;
  return {
    capacity: tebibyte,
    available: tebibyte / 2 - changes,
    used: tebibyte / 2 + changes,
    logicalBytes: tebibyte,
    ranges: 1000,
    leases: 333,
    queriesPerSecond: changes,
    writesPerSecond: changes,
  };
}

/**
 * The descriptor in these bytes, of whatever version: a field that is not there counts as zero or empty, and one that
 * nobody knows is skipped. So no bytes at all make the descriptor with id 0 and no address.
 *
 * @throws WireError if the bytes are not a protobuf message
 */
export function decodeNodeDescriptor(bytes: Uint8Array): NodeDescriptor {
  const message = decodeMessage<NodeMessage>("cockroach.roachpb.NodeDescriptor", bytes);
  return {
    nodeId: message.node_id,
    address: message.address?.address_field ?? "",
    attrs: message.attrs?.attrs ?? [],
    locality: (message.locality?.tiers ?? []).map(plainTier),
    serverVersion: versionFromMessage(message.ServerVersion),
    buildTag: message.build_tag,
    startedAt: fromInt64(message.started_at),
    localityAddresses: message.locality_address.map(({ address, locality_tier }) => ({
      address: address?.address_field ?? "",
      tier: plainTier(locality_tier),
    })),
  };
}

// The messages below hold every field the original always writes, because a field is written exactly when it is there.

interface AddressMessage {
  readonly network_field: string;
  readonly address_field: string;
}

export interface VersionMessage {
  readonly major_val: number;
  readonly minor_val: number;
  readonly patch: number;
  readonly unstable: number;
}

/** As decoded: a nested message that is not there is null. */
interface NodeMessage {
  readonly node_id: number;
  readonly address: AddressMessage | null;
  readonly attrs: { readonly attrs: readonly string[] } | null;
  readonly locality: { readonly tiers: readonly Tier[] } | null;
  readonly ServerVersion: VersionMessage | null;
  readonly build_tag: string;
  readonly started_at: Int64;
  readonly locality_address: readonly {
    readonly address: AddressMessage | null;
    readonly locality_tier: Tier | null;
  }[];
}

function baseMessage(descriptor: NodeDescriptor): Omit<NodeMessage, "build_tag" | "started_at" | "locality_address"> {
  const { major, minor, patch, unstable } = descriptor.serverVersion;
  return {
    node_id: descriptor.nodeId,
    address: addressMessage(descriptor.address),
    attrs: { attrs: descriptor.attrs },
    locality: { tiers: descriptor.locality.map(plainTier) },
    ServerVersion: { major_val: major, minor_val: minor, patch, unstable },
  };
}

function fullMessage(descriptor: NodeDescriptor): NodeMessage {
  return {
    ...baseMessage(descriptor),
    build_tag: descriptor.buildTag,
    started_at: toInt64(descriptor.startedAt),
    locality_address: descriptor.localityAddresses.map(({ address, tier }) => ({
      address: addressMessage(address),
      locality_tier: plainTier(tier),
    })),
  };
}

function addressMessage(address: string): AddressMessage {
  return { network_field: address === "" ? "" : "tcp", address_field: address };
}

/** A tier with fields of its own: protobufjs does not write an inherited one. */
function plainTier(tier: Tier | null): Tier {
  return { key: tier?.key ?? "", value: tier?.value ?? "" };
}

export function versionFromMessage(message: VersionMessage | null): ServerVersion {
  return {
    major: message?.major_val ?? 0,
    minor: message?.minor_val ?? 0,
    patch: message?.patch ?? 0,
    unstable: message?.unstable ?? 0,
  };
}

/** Made-up text of the kind that modern descriptors have: paths, a device, mount options, host names and tiers. */
const typical =
  "/cockroach/data-1 ext4 /dev/nvme2n1 /mnt/disks/pd-ssd0 rw,nosuid,nodev,relatime,discard,nobarrier,errors=remount-ro,stripe=16,commit=30 " +
  "wal-failover/auxiliary region=europe-west4 zone=b rack=r17 crdb-public.production.svc.cluster.local";

/** The share of a filler that stands for numbers which differ between descriptors, such as I/O thresholds and rates. */
const varyingShare = 0.15;

/**
 * ASCII text that stands in for the fields of a descriptor that are not modelled, and compresses about like them: it
 * does not repeat within itself, most of it is the same in all descriptors, and the rest depends on `variant`.
 *
 * Rules: A.1 (sizes of descriptors).
 */
function filler(length: number, variant: number): string {
  const varying = Math.round(length * varyingShare);
  const shared = length - varying;
  return typical.slice(0, shared) + noise(shared - typical.length, 0) + noise(varying, variant + 1);
}

function noise(length: number, seed: number): string {
  let text = "";
  let state = Math.imul(seed, 0x9e3779b1);
  for (let left = length; left > 0; left--) {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) | 0;
    text += String.fromCharCode(48 + (state >>> 26));
  }
  return text;
}
