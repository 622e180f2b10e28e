import { isIP } from "node:net";

/** A host (a name or an IP address, IPv6 without brackets) and a port. */
export interface HostPort {
  readonly host: string;
  readonly port: number;
}

/** Reads `HOST:PORT`, or `[HOST]:PORT` for IPv6; null for anything else. */
export function parseAddress(text: string): HostPort | null {
  const [, bracketed, plain, digits] = /^(?:\[([\da-f:.]+)\]|([\w.-]{1,253})):(\d{1,5})$/i.exec(text) ?? [];
  const host = bracketed ?? plain;
  const port = Number(digits);
  if (host === undefined || port > 65_535 || (bracketed !== undefined && isIP(bracketed) !== 6)) return null;
  // HTTP/2 needs a URL, and that takes a host that ends in a number for a mistyped IPv4 address.
  const isMistyped = isIP(host) === 0 && /(?:^|\.)\d+\.?$/.test(host);
  return isMistyped || !URL.canParse(`http://${text}`) ? null : { host, port };
}

export function formatAddress({ host, port }: HostPort): string {
  return host.includes(":") ? `[${host}]:${port}` : `${host}:${port}`;
}

/** Whether the host can be reached from this machine only. */
export function isLoopback(host: string): boolean {
  return host === "localhost" || host === "::1" || (isIP(host) === 4 && host.startsWith("127."));
}

/** Whether the address stands for all of a machine's, so that nobody can dial it. */
export function isAnyHost({ host }: HostPort): boolean {
  return host === "0.0.0.0" || host === "::";
}
