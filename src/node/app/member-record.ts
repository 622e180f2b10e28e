import { parseOnce } from "../../gossip/wire/parse-once.ts";
import { dataOf, valueFrom } from "./values.ts";

/** The value of `gossip-member:ID`. Times are milliseconds since 1970. */
export interface MemberRecord {
  readonly address: string;
  readonly startedAt: number;
  /**
   * When the oldest node started whose infos this one has inherited. Null for a legacy member, such as one of version
   * 0.2: it knows nothing of suspicions, and relies on everybody's heartbeats.
   */
  readonly foundedAt: number | null;
}

export function encodeMemberRecord({ startedAt, address, foundedAt }: MemberRecord): Uint8Array {
  return dataOf("", `${startedAt} ${address}${foundedAt === null ? "" : ` ${foundedAt}`}`);
}

/** Null for a goodbye, or anything else that is no record. Later versions may append fields. */
export const parseMemberRecord = parseOnce((data): MemberRecord | null => {
  const [, time, address, founded] = /^(\d{1,13}) (\S+)(?: (\d{1,13}))?/.exec(String(valueFrom("", data))) ?? [];
  if (address === undefined) return null;
  return { address, startedAt: Number(time), foundedAt: founded === undefined ? null : Number(founded) };
});
