/**
 * The errors with which a server ends a stream that it does not want, over a connection that stays healthy.
 *
 * Rules: V4.1.
 */
export const duplicateConnection = "duplicate connection";
export const notAdmitted = "not admitted";

/** Over gRPC the reason also has a status before it. */
export function isRejection(reason: string | null): boolean {
  return reason !== null && (reason.includes(duplicateConnection) || reason.includes(notAdmitted));
}
