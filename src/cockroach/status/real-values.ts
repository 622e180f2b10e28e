import type { Info } from "../../gossip/info.ts";
import { clusterIdKey, nodeIdOfKey, sentinelKey, systemConfigKey } from "../../gossip/keys.ts";
import { nanosecondsSince1970 } from "../../gossip/stamp.ts";
import { encodeValue, valueData } from "../../gossip/wire/checksum.ts";
import { decodeNodeDescriptor, encodeNodeDescriptor, type ServerVersion } from "../../gossip/wire/descriptors.ts";
import { readableValue } from "../../gossip/wire/readable-values.ts";
import type { NodeRelease } from "../../scenario/cockroach/settings.ts";
import { baseRelease } from "../../scenario/cockroach/settings.ts";
import type { Scenario } from "../../scenario/scenario.ts";

/** These values are already valid, or are never read. */
const settled = new Set([clusterIdKey, sentinelKey, systemConfigKey]);

/**
 * The values that the infos of a simulated cluster would have in a real one. In a run, only the lengths of most values
 * matter; for external readers, the contents and the versions in descriptors are filled in here. The lengths stay the
 * same, except for liveness records of nodes above 127, whose ids take one more byte.
 */
export class RealValues {
  readonly #scenario: Scenario;
  readonly #releases = new Map<number, NodeRelease>();

  constructor(scenario: Scenario) {
    this.#scenario = scenario;
  }

  /** What the node runs from now on. */
  setRelease(node: number, release: NodeRelease): void {
    this.#releases.set(node, release);
  }

  /** The value with its header. */
  of({ key, value, nodeId }: Info): Uint8Array {
    const release = this.#releases.get(nodeId);
    if (value.bytes.length <= headerLength || release === undefined || settled.has(key)) return value.bytes;
    const data = valueData(value.bytes);
    if (nodeIdOfKey(key) !== null) return encodeValue(key, withVersion(data, release));
    if (release.background === null) return value.bytes;
    const real = readableValue(key, data, {
      clusterId: data,
      rangeReplicas: this.#replicasOf(nodeId, data.length),
      time: nanosecondsSince1970(value.time),
      leaseDuration: release.background.leaseDuration,
    });
    return real === data ? value.bytes : encodeValue(key, real);
  }

  /** The first nodes of the publisher's cluster hold range 1; its descriptor has 19 bytes, and 8 for each of them. */
  #replicasOf(node: number, length: number): number[] {
    const { nodes } = this.#scenario.cluster;
    const cluster = nodes[node - 1]?.cluster;
    const members = nodes.flatMap((place, index) => (place.cluster === cluster ? [index + 1] : []));
    return members.slice(0, Math.max(0, Math.round((length - 19) / 8)));
  }
}

const headerLength = 5;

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
