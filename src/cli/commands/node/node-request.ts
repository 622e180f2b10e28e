import type { Gossip } from "../../../gossip/gossip.ts";
import { backgrounds, type Release, releases } from "../../../gossip/releases/versions.ts";
import type { Tier } from "../../../gossip/wire/descriptors.ts";
import type { Random } from "../../../kernel/random.ts";
import { defaultFailureTimeout, timingOf } from "../../../node/app/platform.ts";
import type { HostPort } from "../../../node/grpc/address.ts";
import { realPolicyOf } from "../../../node/process/policy.ts";
import type { TunedOptions } from "../../../node/process/protocol-options.ts";
import type { RealNodeSettings } from "../../../node/process/settings.ts";
import { isImitationCluster, nextFreeId } from "./imitation.ts";

export interface NodeRequest {
  readonly listen: HostPort;
  /** The advertised address; null: the listening address. */
  readonly advertise: HostPort | null;
  /** Addresses of nodes of the cluster; none: the node makes a new cluster. */
  readonly join: readonly string[];
  /** Null: 1 in a new cluster, the first free one in an imitation, else a hash of the address. */
  readonly nodeId: number | null;
  readonly release: Release;
  readonly policy: "shipped" | "regional";
  readonly tuning: TunedOptions;
  readonly locality: readonly Tier[];
  /** Whether it publishes made-up stores and liveness records even among other nodes than its own kind. */
  readonly imitates: boolean;
  /** The address of the HTTP server; null: none. */
  readonly http: HostPort | null;
  /** The folder with the node's certificates; null: without TLS. */
  readonly certificates: string | null;
  /** The seed of all random choices; null: a random one. */
  readonly seed: string | null;
}

/** The settings of one life of the node, which keeps the intervals of its release. */
export function settingsOfRequest(request: NodeRequest, random: Random): Omit<RealNodeSettings, "credentials" | "log"> {
  const { listen, advertise, join, nodeId, release, locality, imitates } = request;
  const founds = join.length === 0;
  const rng = random.fork("dice");
  // A real cluster hands out the next free id itself.
  const chooseId = (gossip: Gossip, hashed: number) =>
    imitates || isImitationCluster(gossip) ? nextFreeId(gossip) : hashed;
  return {
    listen,
    advertise,
    join,
    isLegacy: true,
    id: nodeId ?? (founds ? 1 : chooseId),
    clusterId: founds ? newUuid(random.fork("cluster id")) : new Uint8Array(16),
    release,
    protocol: { ...releases[release], ...request.tuning },
    policy: realPolicyOf(request.policy, request.tuning),
    timing: { ...timingOf(defaultFailureTimeout), sentinelTtl: backgrounds[release].sentinelTtl },
    locality,
    addressFile: null,
    uniform: () => rng.uniform(),
  };
}

/** A random UUID (version 4). */
function newUuid(random: Random): Uint8Array {
  const bytes = Uint8Array.from({ length: 16 }, () => random.below(256));
  bytes[6] = 0x40 | ((bytes[6] ?? 0) & 0x0f);
  bytes[8] = 0x80 | ((bytes[8] ?? 0) & 0x3f);
  return bytes;
}
