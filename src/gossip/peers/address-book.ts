import { nodeIdOfKey, nodeKey } from "../keys.ts";
import { IdMap } from "../store/id-map.ts";
import { valueData, verifyValue } from "../wire/checksum.ts";
import { decodeNodeDescriptor, type NodeDescriptor, type Tier } from "../wire/descriptors.ts";
import { parseOnce } from "../wire/parse-once.ts";
import type { BootstrapAddresses } from "./bootstrap-addresses.ts";

/** What an address book needs of its node. */
export interface AddressBookNode {
  readonly address: string;
  readonly locality: readonly Tier[];
  /** What happens to a node whose address another one has taken over (D4). */
  readonly addressReuse: "erase" | "keep";
  /** The stored value of a key, header included; undefined when there is none or it has expired. */
  stored(key: string): Uint8Array | undefined;
  /** The limit on connections grows with the number of known nodes, which may have changed (N4). */
  recomputeMaxPeers(nodes: number): void;
  addResolver(address: string): void;
  publishTombstone(nodeId: number): void;
}

/**
 * The nodes that a node knows from `node:` infos, and their addresses. Expired ones stay (N4).
 *
 * Rules: D1 to D6.
 */
export class AddressBook {
  /** Counts the descriptors that have arrived. */
  version = 0;
  readonly #node: AddressBookNode;
  readonly #bootstrapAddresses: BootstrapAddresses;
  readonly #descriptors = new IdMap<NodeDescriptor>();

  constructor(node: AddressBookNode, bootstrapAddresses: BootstrapAddresses) {
    this.#node = node;
    this.#bootstrapAddresses = bootstrapAddresses;
  }

  nodeIds(): number[] {
    return this.#descriptors.ids();
  }

  /** Forgets all other nodes, and returns the descriptors that are left. */
  keepOnly(nodeIds: ReadonlySet<number>): NodeDescriptor[] {
    for (const nodeId of this.nodeIds()) if (!nodeIds.has(nodeId)) this.#forget(nodeId);
    return this.nodeIds().map((nodeId) => this.descriptorOf(nodeId));
  }

  cached(nodeId: number): NodeDescriptor | undefined {
    return this.#descriptors.get(nodeId);
  }

  /** A node's latest descriptor. Throws if the node is unknown or removed, or the value is corrupt (D6). */
  descriptorOf(nodeId: number): NodeDescriptor {
    const cached = this.#descriptors.get(nodeId);
    if (cached !== undefined) return cached;
    // Only a descriptor whose callback has not run yet, or that was dropped again (D1, D4), is looked for in the store.
    const key = nodeKey(nodeId);
    const rawBytes = this.#node.stored(key);
    if (rawBytes === undefined) throw new Error(`no descriptor of node ${nodeId} is known`);
    const descriptor = decodeNodeDescriptor(readValue(key, rawBytes));
    if (isTombstone(descriptor)) throw new Error(`node ${nodeId} has been removed from the cluster`);
    return descriptor;
  }

  /** Where to dial the node; null if that is unknown (D6). */
  addressOf(nodeId: number): string | null {
    const cached = this.#descriptors.get(nodeId);
    // Nearly every message that changes a distance leads here, so avoid the cost of throwing.
    if (cached === undefined && this.#node.stored(nodeKey(nodeId)) === undefined) return null;
    try {
      return this.#preferredAddress(cached ?? this.descriptorOf(nodeId));
    } catch {
      return null;
    }
  }

  /** The node's first address for a locality tier that this node shares, or else its general address. */
  #preferredAddress({ address, localityAddresses }: NodeDescriptor): string {
    const shared = localityAddresses.find(({ tier }) =>
      this.#node.locality.some(({ key, value }) => key === tier.key && value === tier.value),
    );
    return shared?.address ?? address;
  }

  /**
   * Handles a `node:` info. A tombstone removes the node; a new address updates the connection limits and becomes a
   * bootstrap address (D1 to D5).
   */
  update(key: string, rawBytes: Uint8Array): void {
    const descriptor = parseNode(rawBytes);
    if (descriptor === null) return;
    this.version++;
    if (isTombstone(descriptor)) {
      this.#forget(nodeIdOfKey(key) ?? 0);
      return;
    }
    const { nodeId, address } = descriptor;
    const known = this.#descriptors.get(nodeId);
    this.#descriptors.set(nodeId, descriptor);
    if (known?.address === address) return;
    this.#node.recomputeMaxPeers(this.#descriptors.size);
    // CockroachDB cannot parse an empty address, and so never dials one.
    if (address === this.#node.address || address === "") return;
    this.#node.addResolver(address);
    if (this.#node.addressReuse === "erase") this.#erasePreviousOwner(address, nodeId);
    this.#bootstrapAddresses.add(address, nodeId);
  }

  /** Erases the descriptor of another node that had this address (D4). */
  #erasePreviousOwner(address: string, nodeId: number): void {
    const previous = this.#bootstrapAddresses.ownerOf(address);
    if (previous === 0 || previous === nodeId) return;
    this.#forget(previous);
    this.#node.publishTombstone(previous);
  }

  #forget(nodeId: number): void {
    if (this.#descriptors.delete(nodeId)) this.#node.recomputeMaxPeers(this.#descriptors.size);
  }
}

/** The descriptor in the value of a `node:` key; null if it cannot be decoded. */
export const parseNode = parseOnce(decodeNodeDescriptor);

/** Whether a descriptor marks a removed node (D1). */
function isTombstone({ nodeId, address }: NodeDescriptor): boolean {
  return nodeId === 0 && address === "";
}

/** The data of a stored value, its checksum verified as readers do (A.2). */
export function readValue(key: string, rawBytes: Uint8Array): Uint8Array {
  if (!verifyValue(key, rawBytes)) throw new Error(`value of ${key} does not match its checksum`);
  return valueData(rawBytes);
}
