/// <reference lib="esnext.disposable" preserve="true" />
/**
 * `gossipsim/gossip`: a real gossip node, without the simulator. Only what is exported here is public. docs/library.md
 * has the contract.
 */
import type { App, AppOptions, GossipNode, ReadyOptions } from "./app/interface.ts";
import { RealNode } from "./process/real-node.ts";
import { settingsFrom } from "./process/settings.ts";
import type { StartOptions } from "./process/start-options.ts";

export type * from "./app/policy-types.ts";
export * from "./app/public.ts";
export type { ProtocolTuning } from "./process/protocol-options.ts";
export type { StartOptions };

/** A node on a real network. */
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

/** Another name for `Gossip`. */
export type FullGossip = Gossip;

export const Gossip: {
  /**
   * Resolves when the node listens; `ready` tells when it has joined. Rejects for a wrong option, or when it cannot
   * listen.
   *
   * @example
   * const node = await Gossip.start({ listen: "127.0.0.1:7947", join: ["127.0.0.1:7946"] });
   * await node.ready();
   */
  start(options?: StartOptions): Promise<Gossip>;
} = {
  async start(options = {}) {
    return RealNode.start(settingsFrom(options));
  },
};
