import type { Gauging } from "../kernel/gauge.ts";
import type { StateReporting } from "../kernel/state.ts";
import type { OptionValue } from "./options.ts";
import type { PeerState } from "./protocol.ts";

/**
 * The default export of `protocol.program`: ordinary Node.js code that starts one node.
 *
 * @example
 * export default async function (host) {
 *   const node = await startLibrary({ listen: host.address, join: host.seeds });
 *   node.on("message", (value) => host.deliver(value));
 *   return { publish: (key, value) => node.send(value), stop: () => node.close() };
 * }
 * @experimental It may change in any release.
 */
export type Program = (host: ProgramHost) => ProgramNode | undefined | Promise<ProgramNode | undefined>;

/** @experimental */
export interface ProgramHost extends Gauging, StateReporting {
  readonly id: number;
  /** How many nodes the scenario has, running or not. */
  readonly nodes: number;
  /** Counts the starts of this node, from 1. */
  readonly life: number;
  /** Its IPv4 address, without a port. */
  readonly address: string;
  /**
   * The node's own folder, and the only place where it may write. It survives restarts, and starts empty in each run.
   * The simulator always sets it; a host of your own need not.
   */
  readonly dataDir?: string;
  /** The addresses that `cluster.join` gives it, or of its neighbours in `cluster.overlay`; never its own. */
  readonly seeds: readonly string[];
  readonly options: Readonly<Record<string, OptionValue>>;
  addressOf(id: number): string;
  /** The node whose address or host name stands in the text, such as `127.1.0.7:4001` or `node-7`. */
  idOf(address: string): number | undefined;
  /** Reports that a value which `publish` was given on some node has arrived here. */
  deliver(value: string | Uint8Array): void;
  /** Reports a change in this node's view of a peer. It is measured with `membership: true`. */
  sees(peer: number, state: PeerState): void;
}

/**
 * A `Simulation` can call these, and any other method.
 *
 * @experimental
 */
export interface ProgramNode {
  /** The workload publishes an ASCII string of the stated size, which begins with its version. */
  publish?(key: string, value: string): unknown;
  /** A `stop` fault's drain begins; this takes the place of SIGTERM. The process exits when the result has settled. */
  stop?(): unknown;
  readonly [method: string]: unknown;
}
