import type { Info, InfoRecord } from "../../../gossip/info.ts";
import { sentinelKey } from "../../../gossip/keys.ts";
import { never } from "../../../gossip/stamp.ts";
import { hasData } from "../../../gossip/wire/checksum.ts";
import {
  checkpointPrefix,
  isProtocolKey,
  lifespanPrefix,
  memberPrefix,
  provenancePrefix,
  resendPrefix,
  rollCallKey,
  suspectPrefix,
} from "../keys.ts";
import { parseMemberRecord } from "../member-record.ts";
import { isOfApplication } from "../values.ts";

/**
 * Whether the store keeps and sends an info after its expiry. An expired value becomes a tombstone: without it, a node
 * that missed it would keep the value before. And membership does not depend on anybody's wall clock.
 */
export function isRetained(info: InfoRecord): boolean {
  const { text } = info.key;
  if (text.startsWith(memberPrefix)) return parseMemberRecord(info.value.bytes)?.foundedAt !== null;
  return text === sentinelKey || isShared(info);
}

const sharedPrefixes = [suspectPrefix, rollCallKey, resendPrefix, checkpointPrefix, provenancePrefix, lifespanPrefix];

/** Whether an info belongs to the whole cluster, so that any node may publish it again. CockroachDB's never do. */
export function isShared({ key, value, ttlStamp }: InfoRecord): boolean {
  if (isProtocolKey(key.text)) return sharedPrefixes.some((prefix) => key.text.startsWith(prefix));
  return hasData(value.bytes) ? isOfApplication(value.bytes) : ttlStamp !== never;
}

/** Whether an info is a value or a tombstone of the application. */
export function isApplicationInfo({ key, record }: Info): boolean {
  return !isProtocolKey(key) && isShared(record);
}
