/**
 * Why a stream ended. Peers send these texts, older releases too, so they are part of the protocol. A reason may have
 * details around its text, and over gRPC a status before it.
 *
 * Rules: V4.1.
 */
export const closeTexts = {
  duplicate: "duplicate connection",
  notAdmitted: "not admitted",
  clusterMismatch: "cluster id mismatch",
  foreignCluster: "is not that of this cluster",
  forwarded: "forwarded to node",
  forwardedToPeer: "forwarded to a peer it has already",
  forwardedNowhere: "forwarded to an address that cannot be resolved",
  keepaliveTimeout: "keepalive timed out",
  connectTimeout: "connect timed out",
  reset: "connection reset",
  lost: "connection lost",
} as const;

export type CloseCode = keyof typeof closeTexts | "other";

const codes = Object.keys(closeTexts) as (keyof typeof closeTexts)[];

/** Decisions depend on this code, never on the reason's text. */
export function closeCodeOf(reason: string | null): CloseCode {
  return codes.find((code) => reason?.includes(closeTexts[code])) ?? "other";
}

/** The server did not want the stream, and the connection stays healthy. */
export function isRejection(code: CloseCode): boolean {
  return code === "duplicate" || code === "notAdmitted";
}

/** The server was full and named another node, whether or not the client can dial it. */
export function isForward(code: CloseCode): boolean {
  return code === "forwarded" || code === "forwardedToPeer" || code === "forwardedNowhere";
}

/** Why a node closes a healthy stream. */
export const routineReasons = {
  /** A client has reached its own node, or so it seems: nodes without an id take each other for themselves. */
  loopback: "loopback",
  redundant: "redundant",
  pruned: "pruned",
  unneeded: "no longer needed",
} as const;

export function isRoutine(reason: unknown): boolean {
  return Object.values<unknown>(routineReasons).includes(reason);
}
