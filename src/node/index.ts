/// <reference lib="esnext.disposable" preserve="true" />
/**
 * `gossipsim/gossip`: a real gossip node, without the simulator. Only what is exported here is public. docs/library.md
 * has the contract.
 */
import type { App, AppOptions, FullApp, FullGossipNode, GossipNode, ReadyOptions } from "./app/interface.ts";
import { RealNode } from "./process/real-node.ts";
import { settingsFrom } from "./process/settings.ts";
import type { StartOptions } from "./process/start-options.ts";

export type * from "./app/policy-types.ts";
export * from "./app/public.ts";
export type { ProtocolTuning } from "./process/protocol-options.ts";
export type { StartOptions };

/** A node on a real network. Test doubles implement it, so new methods go to `FullGossip`. */
export interface Gossip extends GossipNode {
  ready(options?: ReadyOptions): Promise<void>;
  /**
   * Replaces the certificates of a node that was started with `tls`. Open connections stay. Throws, and keeps the old
   * ones, if the new ones cannot be used. An expired certificate is accepted with a warning.
   *
   * @example
   * node.setTls({ ca, cert: await readFile("node.crt"), key: await readFile("node.key") });
   */
  setTls(tls: NonNullable<StartOptions["tls"]>): void;
  /** Resolves when a peer has confirmed the last writes or cannot, and no socket or timer of the node is left. */
  stop(): Promise<void>;
  /**
   * Starts an application on this node, with the process's clock and random numbers. Throws what the application
   * throws.
   *
   * @example
   * node.run((node, host) => host.every("5 s", () => node.addInfo("load", host.random())));
   */
  run(app: App): void;
  run<Options = AppOptions>(app: App<Options>, options: Options): void;
}

/** What `Gossip.start` makes. It may gain methods in any release. */
export interface FullGossip extends Gossip, Omit<FullGossipNode, keyof GossipNode> {
  run(app: FullApp): void;
  run<Options = AppOptions>(app: FullApp<Options>, options: Options): void;
  /**
   * As in `EventTarget`, which is how the types of `once` and `on` of `node:events` accept a node. The listener gets a
   * `CustomEvent`, whose `detail` lists the arguments that `on` passes.
   */
  addEventListener(type: string, listener: object | null, options?: boolean | object): void;
  removeEventListener(type: string, listener: object | null, options?: boolean | object): void;
  /** Calls the listeners of `addEventListener`. */
  dispatchEvent(event: { readonly type: string }): boolean;
  /** Calls `stop`, for `await using node = await Gossip.start()`. */
  [Symbol.asyncDispose](): Promise<void>;
}

export const Gossip: {
  /**
   * Resolves when the node listens; `ready` tells when it has joined. Rejects for a wrong option, or when it cannot
   * listen.
   *
   * @example
   * const node = await Gossip.start({ listen: "127.0.0.1:7947", join: ["127.0.0.1:7946"] });
   * await node.ready();
   */
  start<Node extends FullGossip = FullGossip>(options?: StartOptions): Promise<FullGossip & Node>;
  /**
   * The signature for mocks, which may return a plain `Gossip`. Mocking libraries read the last overload, and an
   * assignment ignores the first one's result because it has a type parameter. Both need that, or a mock's `options`
   * would get no type.
   */
  start<_Node extends FullGossip = FullGossip>(options?: StartOptions): Promise<Gossip>;
} = {
  async start(options: StartOptions = {}): Promise<FullGossip> {
    return RealNode.start(settingsFrom(options));
  },
};
