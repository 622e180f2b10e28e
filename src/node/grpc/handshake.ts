/** The text of a ping that a library node answers with its introduction. Other programs, and 0.3.0, echo it. */
export const introductionQuestion = "introduction?";

/**
 * How far a failed dial got: not out of this machine, to no connection, to one without a byte from the other end, or to
 * a reply.
 */
export type Contact = "local" | "none" | "silent" | "replied";

/** What a library node asks of a server before it opens a stream there, and what it learns from the attempt. */
export interface Handshake {
  /** This node's answer to `introductionQuestion`. */
  introduction(): string;
  /** Whether the node is one of CockroachDB's cluster, or poses as one. */
  imitatesCockroach(): boolean;
  /** Whether to ask now; `isFirst` for a connection's first ping. */
  asks(isFirst: boolean): boolean;
  /** Takes a server's answer. Throws if the node must not gossip with it. */
  introduced(address: string, answer: string, isFirst: boolean): void;
  /** Something at that address has accepted the TCP connection. */
  reached(address: string): void;
  /** It has sent gossip. */
  served(address: string): void;
  /** The dial has ended without any gossip. */
  failed(address: string, reason: string, contact: Contact): void;
}
