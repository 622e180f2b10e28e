import type { LinkFacts } from "./link-policy.ts";
import type { KnownNode, NodeFacts } from "./policy.ts";

/**
 * What a user's policy is handed: copies and read-only views, so that sorting a list or noting something on a link
 * cannot change the node.
 *
 * Rules: P5.
 */
export class CustomFacts {
  readonly node: NodeFacts;
  readonly #links = new WeakMap<LinkFacts, LinkFacts>();
  #isBuilding = false;

  constructor(facts: NodeFacts) {
    const built = (method: string): NodeFacts => {
      if (!this.#isBuilding) return facts;
      throw new TypeError(
        `node.${method}() has no answer yet in start and limits(0); call it in the policy's other methods`,
      );
    };
    this.node = {
      options: Object.freeze({ ...facts.options }),
      elapsed: () => facts.elapsed(),
      uniform: () => facts.uniform(),
      nodeId: () => built("nodeId").nodeId(),
      outgoingCount: () => built("outgoingCount").outgoingCount(),
      hasOutgoingSpace: () => built("hasOutgoingSpace").hasOutgoingSpace(),
      hasIncomingSpace: () => built("hasIncomingSpace").hasIncomingSpace(),
      admitted: () => built("admitted").admitted().map(frozen),
      isDialled: (address) => built("isDialled").isDialled(address),
      addressOf: (nodeId) => built("addressOf").addressOf(nodeId),
      nodes: () => built("nodes").nodes().map(copied),
      nodeOf(nodeId) {
        const known = built("nodeOf").nodeOf(nodeId);
        return known && copied(known);
      },
      nodesVersion: () => built("nodesVersion").nodesVersion(),
      links: () => built("links").links().map(this.link, this),
      hasSentinel: () => built("hasSentinel").hasSentinel(),
      mostHops: () => built("mostHops").mostHops(),
      mostDistant: (skip) => built("mostDistant").mostDistant(skip),
      leastUseful: () => built("leastUseful").leastUseful(),
    };
  }

  /** For a call that the core makes before the node's parts exist. */
  whileBuilding<Result>(call: () => Result): Result {
    this.#isBuilding = true;
    try {
      return call();
    } finally {
      this.#isBuilding = false;
    }
  }

  /** Always the same view of a link, so that it can be a key. */
  link(link: LinkFacts): LinkFacts {
    return this.#links.getOrInsertComputed(link, () => new Proxy(link, readOnly));
  }
}

const refuse = (_: LinkFacts, name: string | symbol): never => {
  throw new TypeError(`link.${String(name)}: a link is read-only; keep your notes in a WeakMap`);
};

const readOnly: ProxyHandler<LinkFacts> = { set: refuse, defineProperty: refuse, deleteProperty: refuse };

export function frozen<Value>(value: Value): Value {
  return Object.freeze(value);
}

function copied(node: KnownNode): KnownNode {
  return { ...node, locality: node.locality.map((tier) => ({ ...tier })) };
}
