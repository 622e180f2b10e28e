import type { Info } from "../../gossip/info.ts";
import { nanosecondsSince1970, unset } from "../../gossip/stamp.ts";
import type { HeardInfo } from "./cockroach/observer.ts";

/** Converts an info from a gossip stream for a `ClusterObserver`. */
export function heardInfo({ key, value, originStamp, ttlStamp, nodeId, hops }: Info): HeardInfo {
  return {
    key,
    rawBytes: value.bytes,
    time: value.time === unset ? null : nanosecondsSince1970(value.time),
    originStamp: nanosecondsSince1970(originStamp),
    ttlStamp: nanosecondsSince1970(ttlStamp),
    nodeId,
    hops,
  };
}
