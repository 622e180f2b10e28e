import type { Environment } from "../environment.ts";
import { nodeKey } from "../keys.ts";
import type { AddressBook } from "../peers/address-book.ts";
import type { NodeSet } from "../peers/node-set.ts";
import type { GossipOptions } from "../releases/options.ts";
import type { InfoStore } from "../store/infostore.ts";
import { policyOf } from "./announcement.ts";
import type { LinkFacts } from "./link-policy.ts";
import type { KnownNode, NodeFacts, Peer } from "./policy.ts";

interface Source {
  readonly nodeId: number;
  readonly addressBook: AddressBook;
  readonly links: { readonly facts: readonly LinkFacts[] } | null;
  readonly options: GossipOptions;
  readonly environment: Environment;
  readonly store: InfoStore;
  readonly outgoing: NodeSet;
  readonly server: { readonly incoming: NodeSet; connectedNodes(): readonly Peer[] };
  readonly avoids: ((nodeId: number) => boolean) | null;
  hasSentinel(): boolean;
  isDialled(address: string): boolean;
  addressOf(nodeId: number): string | null;
}

/**
 * A node as its policy sees it. The node itself stays private: its environment leads to the whole simulation.
 *
 * Rules: S9, S10, N1 (what a policy may read of them).
 */
export class Facts implements NodeFacts {
  readonly options: GossipOptions;
  readonly #node: Source;

  constructor(node: Source) {
    this.options = node.options;
    this.#node = node;
  }

  nodeId(): number {
    return this.#node.nodeId;
  }

  elapsed(): number {
    return this.#node.environment.elapsed();
  }

  uniform(): number {
    return this.#node.environment.uniform();
  }

  outgoingCount(): number {
    return this.#node.outgoing.size;
  }

  hasOutgoingSpace(): boolean {
    return this.#node.outgoing.hasSpace;
  }

  hasIncomingSpace(): boolean {
    return this.#node.server.incoming.hasSpace;
  }

  admitted(): readonly Peer[] {
    return [...this.#node.server.connectedNodes()];
  }

  isDialled(address: string): boolean {
    return this.#node.isDialled(address);
  }

  addressOf(nodeId: number): string | null {
    return this.#node.addressOf(nodeId);
  }

  nodes(): KnownNode[] {
    const ids = this.#node.addressBook.nodeIds().sort((a, b) => a - b);
    return ids.flatMap((nodeId) => this.nodeOf(nodeId) ?? []);
  }

  nodeOf(nodeId: number): KnownNode | null {
    const { addressBook, avoids, environment, store } = this.#node;
    const descriptor = addressBook.cached(nodeId);
    const isGone = nodeId !== this.#node.nodeId && avoids?.(nodeId);
    if (descriptor === undefined || isGone || store.peek(nodeKey(nodeId), environment.wallTime()) === undefined)
      return null;
    const address = addressBook.addressOf(nodeId) ?? descriptor.address;
    return { nodeId, address, locality: descriptor.locality, policy: policyOf(descriptor) };
  }

  nodesVersion(): number {
    return this.#node.addressBook.version;
  }

  links(): readonly LinkFacts[] {
    return this.#node.links?.facts ?? [];
  }

  hasSentinel(): boolean {
    return this.#node.hasSentinel();
  }

  mostHops(): number {
    return this.#node.store.mostHops;
  }

  mostDistant(skip: (nodeId: number) => boolean): ReturnType<NodeFacts["mostDistant"]> {
    const { store, avoids } = this.#node;
    return store.mostDistant(avoids === null ? skip : (nodeId) => avoids(nodeId) || skip(nodeId));
  }

  leastUseful(): number {
    return this.#node.store.leastUseful(this.#node.outgoing);
  }
}
