import { isIP, SocketAddress } from "node:net";

/** A host (a name or an IP address, IPv6 without brackets) and a port. */
export interface HostPort {
  readonly host: string;
  readonly port: number;
}

/** Reads `HOST:PORT`; null for anything else. The port is required, so an IPv6 host may do without its brackets. */
export function parseAddress(text: string): HostPort | null {
  const [, bracketed, plain, digits] =
    /^(?:\[([\da-f:.]+)\]|([\w.-]{1,253}|[\da-f:.]{2,45})):(\d{1,5})$/i.exec(text) ?? [];
  const host = bracketed ?? plain;
  const port = Number(digits);
  if (host === undefined || port > 65_535 || (bracketed !== undefined && isIP(bracketed) !== 6)) return null;
  // HTTP/2 needs a URL, and that takes a host that ends in a number for a mistyped IPv4 address.
  const isMistyped = isIP(host) === 0 && /(?:^|\.)\d+\.?$/.test(host);
  return isMistyped || !URL.canParse(`http://${formatAddress({ host, port })}`) ? null : { host, port };
}

export function formatAddress({ host, port }: HostPort): string {
  return host.includes(":") ? `[${host}]:${port}` : `${host}:${port}`;
}

/** One spelling for each host: names in lower case, IPv6 in its shortest form, and IPv4-mapped addresses as IPv4. */
export function canonicalHost(host: string): string {
  if (isIP(host) !== 6) return host.toLowerCase();
  return new SocketAddress({ address: host, family: "ipv6" }).address.replace(/^::ffff:(?=\d+\.)/, "");
}

/** Whether the host can be reached from this machine only. */
export function isLoopback(host: string): boolean {
  const canonical = canonicalHost(host);
  return ["localhost", "::1"].includes(canonical) || (isIP(canonical) === 4 && canonical.startsWith("127."));
}

/** Whether the address stands for all of a machine's, so that nobody can dial it. */
export function isAnyHost({ host }: HostPort): boolean {
  return host === "0.0.0.0" || host === "::";
}
