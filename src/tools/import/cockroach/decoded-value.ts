import { type MessageName, plainMessage } from "../../../gossip/wire/proto.ts";
import { orNull } from "../../../kernel/or-null.ts";
import { formatBytes, formatCount, formatDuration } from "../../../kernel/units.ts";
import type { ObservedInfo } from "./cluster.ts";
import { listIn, recordIn } from "./json-values.ts";
import { decodeLiveness, decodeReplicas, uuidOf } from "./stored-values.ts";

type Plain = Readonly<Record<string, unknown>>;

/** The message in the value of each key that begins so. */
const messages: readonly (readonly [prefix: string, message: MessageName])[] = [
  ["node:", "cockroach.roachpb.NodeDescriptor"],
  ["store:", "cockroach.roachpb.StoreDescriptor"],
  ["liveness:", "cockroach.storage.Liveness"],
  ["first-range", "cockroach.roachpb.RangeDescriptor"],
  ["distsql-version:", "cockroach.distsqlrun.DistSQLVersionGossipInfo"],
  ["distsql-draining:", "cockroach.distsqlrun.DistSQLDrainingInfo"],
  ["health-alert:", "cockroach.server.HealthCheckResult"],
];

/**
 * The decoded value of an info, as plain data with 64-bit integers as bigints: a mapping, a list or a text. Null if it
 * cannot be decoded.
 */
export function decodedValue({ key, value }: Pick<ObservedInfo, "key" | "value">): unknown {
  if (value.length === 0) return "";
  if (key === "cluster-id" || key === "sentinel") return value.length === 16 ? uuidOf(value) : null;
  const message = messages.find(([prefix]) => key.startsWith(prefix))?.[1];
  return orNull(() => (message === undefined ? printable(value) : plainMessage(message, value)));
}

/** Throws for bytes that are not UTF-8. */
function printable(value: Uint8Array): string | null {
  const text = new TextDecoder("utf-8", { fatal: true }).decode(value);
  return /^[\P{C}\s]*$/u.test(text) ? text : null;
}

/** The value of an info in one readable line. */
export function formatValue(info: ObservedInfo): string {
  const decoded = decodedValue(info);
  if (decoded === null) return `${formatBytes(info.size)} that cannot be read`;
  if (typeof decoded === "string") return decoded === "" ? "nothing" : decoded;
  const words = Object.entries(phrases).find(([prefix]) => info.key.startsWith(prefix))?.[1];
  return words?.(decoded as Plain, info) ?? textOf(decoded);
}

const phrases: Readonly<Record<string, (value: Plain, info: ObservedInfo) => string>> = {
  "node:": formatNode,
  "store:": (value) => {
    const capacity = recordIn(value, "capacity") ?? {};
    const node = recordIn(value, "node")?.node_id;
    const counts = `${formatCount(Number(capacity.range_count ?? 0))} ranges, ${formatCount(Number(capacity.lease_count ?? 0))} leases`;
    const bytes = (name: string) => formatBytes(Number(capacity[name] ?? 0));
    return `on n${node}: ${counts}, ${bytes("used")} used, ${bytes("available")} of ${bytes("capacity")} available${attributesOf(value)}`;
  },
  "liveness:": (value, { value: bytes, originStamps }) => {
    const stamp = originStamps.at(-1);
    const rest = stamp === undefined ? [] : [`for ${formatDuration(Number(decodeLiveness(bytes).expiration - stamp))}`];
    const state = ["draining", "decommissioning"].filter((name) => value[name] === true);
    return [`epoch ${value.epoch ?? 0}`, ...rest, ...state].join(", ");
  },
  "first-range": (value, { value: bytes }) => {
    const nodes = decodeReplicas(bytes).map((nodeId) => `n${nodeId}`);
    return `r${value.range_id} on ${nodes.join(", ")}`;
  },
};

function formatNode(value: Plain): string {
  const address = recordIn(value, "address")?.address_field;
  const tiers = listIn(recordIn(value, "locality"), "tiers") as readonly Plain[];
  const locality = tiers.map((tier) => `${tier.key}=${tier.value}`);
  const parts = [address, locality.join(), value.build_tag].filter((part) => part !== undefined && part !== "");
  return parts.join(" ") + attributesOf(value);
}

function attributesOf(value: Plain): string {
  const attrs = listIn(recordIn(value, "attrs"), "attrs");
  return attrs.length > 0 ? ` (${attrs.join(", ")})` : "";
}

/** Formats a value as one line of YAML. */
function textOf(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(textOf).join(", ")}]`;
  if (typeof value !== "object" || value === null) return String(value);
  return `{ ${Object.entries(value)
    .map(([name, part]) => `${name}: ${textOf(part)}`)
    .join(", ")} }`;
}
