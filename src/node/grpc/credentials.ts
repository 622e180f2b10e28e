import type { TLSSocket } from "node:tls";

/**
 * One end of a TLS connection, as PEM texts: its own certificate and key, and the CA by which it verifies the other
 * end.
 */
export interface TlsIdentity {
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
}

/** The certificates of a node. Its two roles differ where clients have a CA of their own. */
export interface Credentials {
  readonly server: TlsIdentity;
  readonly client: TlsIdentity;
  /** The common names of the clients that may gossip; null: all that the CA has signed. */
  readonly users: readonly string[] | null;
}

/**
 * Why the client of a TLS connection is not authorized to gossip; null if it is. The signature of its certificate has
 * been checked before.
 */
export function refusalOf(socket: TLSSocket, users: Credentials["users"]): string | null {
  if (users === null) return null;
  const { subject } = socket.getPeerCertificate();
  const user = subject?.CN;
  if (user === undefined) return "no client certificate";
  return [user].flat().some((name) => users.includes(name)) ? null : `the certificate is for ${user}, not for node`;
}
