import type { GossipPolicy, PolicyOptions } from "../../gossip/policy/custom.ts";
import type { TimeSpan } from "../app/interface.ts";
import type { ProtocolTuning } from "./protocol-options.ts";

export interface StartOptions {
  /**
   * `HOST:PORT`; port 0 is any free one. By default `127.0.0.1:0`. Beyond loopback it needs `tls`, `certsDir` or
   * `insecure`.
   */
  readonly listen?: string;
  /** Where other nodes find this one; by default where it listens. Needed with `0.0.0.0` and `[::]`. */
  readonly advertise?: string;
  /**
   * Addresses of nodes of the cluster, tried until one answers. A name stands for all its addresses. A node founds a
   * cluster if there are none, or if its own is among them and no other has a cluster. It waits while a
   * lookup fails for the time being, or a listed peer refuses it.
   */
  readonly join?: readonly string[];
  /** With `false` the node never founds a cluster, and `ready` waits until it has joined one. By default `true`. */
  readonly mayFound?: boolean;
  /** From 1 to 2147483647. By default a hash of the advertised address, above a million. */
  readonly id?: number;
  /** Nodes with different cluster names refuse each other. A node without one takes the first name that it meets. */
  readonly cluster?: string;
  /** A file in which the node keeps the addresses of its peers, to find them after a restart. It also writes `FILE.lineage`. */
  readonly addressFile?: string;
  /**
   * All notice a failure within this time; by default 12 s. All other intervals are parts of it, so give all nodes the
   * same.
   */
  readonly failureTimeout?: TimeSpan;
  /** The release of the protocol, as `protocol.preset` in a scenario; by default `cockroach-25.4`. */
  readonly preset?: string;
  /** Options that differ from the preset's, as `gossipsim tune` finds them: `{ rootDelay: "20 ms", treeFanout: 3 }`. */
  readonly protocol?: ProtocolTuning;
  /**
   * Whom the node dials and admits, and when it sends; by default `shipped`. What an own policy throws is an `error`
   * event, and the shipped one decides instead.
   */
  readonly policy?: "shipped" | "regional" | GossipPolicy;
  /** For the `start` of an own policy. */
  readonly policyOptions?: PolicyOptions;
  /** Where the node is, such as `region=eu,zone=a`. Widest tier first. A value enters each region and zone once. */
  readonly locality?: string;
  /**
   * Mutual TLS, from PEM texts. Whoever has a certificate of this CA may gossip; each node's must name its advertised
   * host, or `tlsServerName`.
   */
  readonly tls?: {
    readonly ca: string | Uint8Array;
    readonly cert: string | Uint8Array;
    readonly key: string | Uint8Array;
  };
  /**
   * Mutual TLS, from a folder that `cockroach cert` has written; read again every second. Only the users node and root
   * may gossip.
   */
  readonly certsDir?: string;
  /** The name that every peer's certificate must have, in place of the host that is dialled. */
  readonly tlsServerName?: string;
  /** Accepts other machines without TLS: they can read and change all gossip. */
  readonly insecure?: boolean;
  /** Gets connection events and warnings. Without it, the warnings that need action are process warnings. */
  readonly log?: (
    level: "info" | "warning",
    event: string,
    details?: Readonly<Record<string, string | number | boolean | null>>,
  ) => void;
}
