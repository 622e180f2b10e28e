import type { Info } from "../../../gossip/info.ts";
import { nanosecondsSince1970, type Stamp, stampOf } from "../../../gossip/stamp.ts";
import { parseOnce } from "../../../gossip/wire/parse-once.ts";
import { provenancePrefix } from "../keys.ts";
import { dataOf, valueFrom } from "../values.ts";
import { keyHash } from "./checkpoint.ts";

/**
 * Who first published a value that another node has adopted (orphans.ts). Without it, a value that was adopted during a
 * long partition would look new to the side that has removed it. It is an info of its own, so that the value's format
 * stays the one that older versions read.
 */
export interface Provenance extends Pick<Info, "key" | "nodeId" | "originStamp"> {
  /** The time of the adopted version. */
  readonly time: Stamp;
}

export const provenanceKey = (key: string): string => `${provenancePrefix}${keyHash(key).toString(36)}`;

export function encodeProvenance({ key, nodeId, originStamp, time }: Provenance): Uint8Array {
  return dataOf(key, `${nodeId} ${nanosecondsSince1970(originStamp)} ${nanosecondsSince1970(time)} ${key}`);
}

export const parseProvenance = parseOnce((data): Provenance | null => {
  const [, nodeId, stamp = "", time = "", key] =
    /^(\d+) (\d{1,19}) (\d{1,19}) (.+)/s.exec(String(valueFrom("", data))) ?? [];
  if (key === undefined) return null;
  return { key, nodeId: Number(nodeId), originStamp: stampOf(BigInt(stamp)), time: stampOf(BigInt(time)) };
});
