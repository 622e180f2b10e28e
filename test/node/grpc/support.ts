import { releases } from "../../../src/gossip/releases/versions.ts";
import type { Log, LogDetails } from "../../../src/node/grpc/log.ts";
import { NetworkNode, type NetworkNodeSettings } from "../../../src/node/grpc/network-node.ts";

export interface LogLine extends Partial<LogDetails> {
  readonly level: string;
  readonly event: string;
}

/** A node that listens on a port of the system's choice. */
export async function listeningNode(
  settings: Partial<NetworkNodeSettings> = {},
): Promise<{ node: NetworkNode; lines: LogLine[] }> {
  const lines: LogLine[] = [];
  const log: Log = (level, event, details = {}) => void lines.push({ ...details, level, event });
  const node = await NetworkNode.listen({
    listen: { host: "127.0.0.1", port: 0 },
    advertise: null,
    nodeId: 1,
    clusterId: new Uint8Array(16).fill(7),
    locality: [],
    options: releases["cockroach-2.1"],
    credentials: null,
    compresses: true,
    pingInterval: 3000,
    uniform: Math.random,
    log,
    failed: (error) => {
      throw error;
    },
    ...settings,
  });
  return { node, lines };
}

/** Resolves as soon as the condition holds. A test that waits for ever fails by its timeout, however busy the machine is. */
export async function until(condition: () => boolean): Promise<void> {
  while (!condition()) await new Promise((resolve) => setTimeout(resolve, 5));
}

export function descriptorOf(nodeId: number, address: string) {
  return {
    nodeId,
    address,
    attrs: [],
    locality: [],
    serverVersion: { major: 25, minor: 4, patch: 0, unstable: 0 },
    buildTag: "",
    startedAt: 0n,
    localityAddresses: [],
  };
}
