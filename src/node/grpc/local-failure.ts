import { closeSync, openSync } from "node:fs";
import { isIPv6 } from "node:net";
import { devNull, networkInterfaces } from "node:os";
import { isLoopback } from "./address.ts";

/** The process or its machine is out of descriptors, memory or ports. */
const shortages = ["EMFILE", "ENFILE", "ENOBUFS", "ENOMEM", "EAI_MEMORY", "EAGAIN", "EADDRINUSE", "EADDRNOTAVAIL"];

/** Whether a dial has failed for want of a local resource, which says nothing about the peer. */
export function isLocalFailure(error: unknown): boolean {
  if (error instanceof AggregateError) return error.errors.some(isLocalFailure);
  const { code = "", address = "" } = error as { code?: string; address?: string };
  if (code !== "EADDRNOTAVAIL" || !isIPv6(address)) return shortages.includes(code);
  // A machine without IPv6 gives this code for ever, even though `localhost` may resolve to ::1 there.
  return ownHosts().some((own) => isIPv6(own) && !own.startsWith("fe80:") && isLoopback(own) === isLoopback(address));
}

/** The error that keeps the process from opening a file descriptor now; null if it can. */
export function descriptorShortage(): Error | null {
  try {
    closeSync(openSync(devNull, "r"));
    return null;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    return isLocalFailure(error) ? new Error(`no file descriptor is available (${code})`) : null;
  }
}

let lastHosts: readonly string[] = [];

/** The machine's IP addresses. Listing them takes a file descriptor; without one, these are the last known. */
export function ownHosts(): readonly string[] {
  try {
    lastHosts = Object.values(networkInterfaces()).flatMap((all = []) => all.map(({ address }) => address));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ERR_SYSTEM_ERROR") throw error;
  }
  return lastHosts;
}
