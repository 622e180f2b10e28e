/** Why a connection fails, with the POSIX error of each. Users' protocols see these names, so they cannot change. */
const posixErrors = {
  "connect timed out": "ETIMEDOUT",
  "keepalive timed out": "ETIMEDOUT",
  "connection refused": "ECONNREFUSED",
  "connection reset": "ECONNRESET",
} as const;

type NetworkError = keyof typeof posixErrors;

/** `closed`: by this side itself. */
export type ConnectionFailure = NetworkError | "closed";

/** A peer that ends a stream with a reason of its own has reset it. */
export function posixErrorOf(reason: string | null): (typeof posixErrors)[NetworkError] {
  return reason !== null && Object.hasOwn(posixErrors, reason) ? posixErrors[reason as NetworkError] : "ECONNRESET";
}
