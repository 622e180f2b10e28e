import type { Info } from "../../gossip/info.ts";
import { clusterIdKey, nodeIdOfKey, sentinelKey, systemConfigKey } from "../../gossip/keys.ts";
import { nanosecondsSince1970 } from "../../gossip/stamp.ts";
import { encodeValue, hasData, valueData } from "../../gossip/wire/checksum.ts";
import { decodeNodeDescriptor, encodeNodeDescriptor, type ServerVersion } from "../../gossip/wire/descriptors.ts";
import { readableValue } from "../../gossip/wire/readable-values.ts";
import { baseRelease, type NodeRelease } from "../../scenario/cockroach/settings.ts";
import type { InspectedNode } from "../cluster.ts";

/** These values are already valid, or are never read. */
const settled = new Set([clusterIdKey, sentinelKey, systemConfigKey]);

/**
 * The values that the infos of a simulated cluster would have in a real one. In a run, only the lengths of most values
 * matter; for external readers, the contents and the versions in descriptors are filled in here. The lengths stay the
 * same, except for liveness records of nodes above 127, whose ids take one more byte.
 */
export class RealValues {
  readonly #nodes = new Map<number, Pick<InspectedNode, "release" | "rangeReplicas">>();

  /** Notes what the node runs from now on, and where its cluster's range 1 is. */
  note({ id, release, rangeReplicas }: InspectedNode): void {
    this.#nodes.set(id, { release, rangeReplicas });
  }

  /** The value with its header. */
  of({ key, value, nodeId }: Info): Uint8Array {
    const { release, rangeReplicas = [] } = this.#nodes.get(nodeId) ?? {};
    if (!hasData(value.bytes) || release === undefined || settled.has(key)) return value.bytes;
    const data = valueData(value.bytes);
    if (nodeIdOfKey(key) !== null) return encodeValue(key, withVersion(data, release));
    if (release.background === null) return value.bytes;
    const real = readableValue(key, data, {
      clusterId: data,
      rangeReplicas,
      time: nanosecondsSince1970(value.time),
      leaseDuration: release.background.leaseDuration,
    });
    return real === data ? value.bytes : encodeValue(key, real);
  }
}

function withVersion(data: Uint8Array, { protocol }: NodeRelease): Uint8Array {
  const descriptor = decodeNodeDescriptor(data);
  return encodeNodeDescriptor(
    { ...descriptor, serverVersion: versionOf(baseRelease(protocol.preset)) },
    protocol.descriptorFields,
  );
}

/** `cockroach-23.1` is 23.1; GreatDB goes back to 2.1. */
function versionOf(release: string): ServerVersion {
  const [, major = "2", minor = "1"] = /-(\d+)\.(\d+)$/.exec(release) ?? [];
  return { major: Number(major), minor: Number(minor), patch: 0, unstable: 0 };
}
