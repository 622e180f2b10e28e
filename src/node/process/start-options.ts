import type { GossipPolicy, PolicyOptions } from "../../gossip/policy/custom.ts";
import type { TimeSpan } from "../app/interface.ts";
import type { ProtocolTuning } from "./protocol-options.ts";

export interface StartOptions {
  /**
   * `HOST:PORT`; port 0 is any free one. By default `127.0.0.1:0`. Beyond loopback it needs `tls`, `certsDir` or
   * `insecure`.
   *
   * A host is a name or an IP address, and IPv6 needs no brackets. Each worker of `node:cluster` is a separate node; if
   * its port is taken, it warns and uses a free one.
   */
  readonly listen?: string;
  /** Where other nodes find this one; by default where it listens. Needed with `0.0.0.0` and `[::]`. */
  readonly advertise?: string;
  /**
   * Addresses of nodes of the cluster, tried until one answers. A name stands for all its addresses. A node founds a
   * cluster if there are none, or if its own is among them and no other has a cluster. It waits while a
   * lookup fails for the time being, or a listed peer refuses it. With a fixed port and no other address, it first waits
   * a third of `failureTimeout` for members to dial it, since it may have restarted.
   *
   * Nodes that start together behind a TCP load balancer may found several clusters, which merge since members keep
   * dialling it. A node that finds only itself there waits for a second one, unless its own address is listed too.
   */
  readonly join?: readonly string[];
  /**
   * With `false` the node never founds a cluster, and `ready` waits until it has joined one. By default `true`.
   *
   * With `true`, a node can overlook its cluster and found another in three situations:
   * - A partition looks like an empty network. If it interrupts the first transfer, the node founds a cluster with the
   *   values that it has, and warns about it.
   * - All nodes on its join list have just restarted without an `addressFile`, and the other members have not yet
   *   redialled them.
   * - A server hangs up without sending a byte, as one that has run out of file descriptors can. That looks like a load
   *   balancer without a backend, so the address counts as unreachable: at once if it closes the connection, and after
   *   `failureTimeout` if it keeps resetting it.
   */
  readonly mayFound?: boolean;
  /**
   * From 1 to 2147483647. By default a hash of the advertised address, above a million.
   *
   * Of two live nodes with the same id, the newer stops with an `IdCollisionError`, within twice `failureTimeout`.
   * Reusing a crashed node's id at a new address delays the start by about half `failureTimeout`.
   */
  readonly id?: number;
  /**
   * Nodes with different cluster names refuse each other. A node without one takes a name only while it joins.
   *
   * A named cluster and an unnamed one never merge, so naming a cluster takes a restart of all its nodes. Unnamed
   * clusters merge where a stranger looks like one of their own nodes after a restart:
   * - A node starts, or restarts, with the stranger's address in `join`.
   * - The stranger listens at one of your nodes' `join` addresses that no member has ever advertised.
   * - The stranger has the same join list as the member that it replaces, or neither has a list.
   * - The stranger's join list or address file names one of your nodes or join addresses.
   * - Both clusters were founded at the same address by a node without a join list, or in the same millisecond.
   *
   * If you change a seed's join list in an unnamed cluster, keep one of its former peers in it, or they take it for a
   * stranger.
   */
  readonly cluster?: string;
  /**
   * A file in which the node keeps the addresses of its peers, to find them after a restart. It also writes `FILE.lineage`.
   *
   * It holds up to 100 addresses. A damaged file is an error.
   */
  readonly addressFile?: string;
  /**
   * All notice a failure within this time, as long as messages arrive within a second; by default 12 s. All other
   * intervals are parts of it, so give all nodes the same.
   *
   * A node may be silent for half this time without being declared failed, or less if its parent in the tree has just
   * paused too. Noticing takes up to twice this time after a partition or several failures, or if other nodes pause or
   * leave meanwhile. A series of departures or a search for another path can add a few seconds. A node that was itself
   * paused may need up to this time after it resumes, since it first has to reconnect.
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
