import type { Gossip } from "../gossip/gossip.ts";
import { nodeKey } from "../gossip/keys.ts";
import { releases } from "../gossip/releases/versions.ts";
import type { Resumption } from "../gossip/settings.ts";
import { baseRelease, type ProtocolSettings } from "../scenario/cockroach/settings.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { addressOf } from "../simulation/address.ts";
import type { CockroachNode } from "./node.ts";

/** Lets the nodes of `cluster.start.connections` carry on as if their cluster had been running for long. */
export class Resumptions {
  /** By node id, for the nodes that have an initial connection in either direction. */
  readonly #servers: ReadonlyMap<number, number[]>;
  readonly #resumption: Resumption;

  constructor({ cluster: { initialConnections = [], start }, network }: Scenario) {
    this.#servers = new Map(initialConnections.flat().map((id) => [id, []]));
    for (const [client, server] of initialConnections) this.#servers.get(client)?.push(server);
    // By the end of the grace the leaseholder has started, and each dial has succeeded or failed.
    this.#resumption = { knownNodes: this.#servers.size, graceEnd: start.within + network.connectTimeout };
  }

  of(id: number): Resumption | undefined {
    return this.#servers.has(id) ? this.#resumption : undefined;
  }

  /** For a node that listens and has yet to start, so that its dials come before those of joining nodes. */
  connect(node: CockroachNode, { preset, maxHops }: ProtocolSettings): void {
    const { id, gossip, scheduler } = node;
    for (const server of this.#servers.get(id) ?? [])
      scheduler.schedule(0, () => node.perform(() => gossip.connect(addressOf(server))), id);
    if (maxHops >= releases[baseRelease(preset)].maxHops) gossip.avoid((other) => this.#isKnownAsNear(gossip, other));
  }

  /**
   * A descriptor keeps the hop count with which it arrived, perhaps over connections that are long gone. The running
   * cluster had made all the shortcuts that its descriptors called for (M3), so only a newer one can call for another.
   */
  #isKnownAsNear({ store }: Gossip, other: number): boolean {
    const descriptor = this.#servers.has(other) ? store.peek(nodeKey(other), 0) : undefined;
    return descriptor !== undefined && descriptor.originStamp < this.#resumption.graceEnd;
  }
}
