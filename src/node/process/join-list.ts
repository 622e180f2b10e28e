import { isIP } from "node:net";
import { notNull } from "../../kernel/assert.ts";
import { canonicalHost, formatAddress, type HostPort, isAnyHost, isLoopback, parseAddress } from "../grpc/address.ts";
import { ownHosts } from "../grpc/local-failure.ts";
import { NameLookup } from "./name-lookup.ts";

/** A node's join list, with every address of each name in it. */
export class JoinList {
  /** Without the node's own. A new array whenever they change. */
  addresses: readonly string[] = [];
  /** Whether the node itself has been among them. */
  hasSelf = false;
  readonly #entries: readonly HostPort[];
  readonly #lookups = new Map<HostPort, NameLookup>();
  readonly #own: { readonly address: string; readonly boundTo: HostPort };

  /** `lookedUp` is as `settled` of `NameLookup`, and is told whether the addresses have changed. */
  constructor(
    join: readonly string[],
    own: { readonly address: string; readonly boundTo: HostPort },
    lookedUp: (hasChanged: boolean) => number,
  ) {
    this.#entries = join.map((address) => notNull(parseAddress(address)));
    this.#own = own;
    for (const name of this.#entries.filter((entry) => isIP(entry.host) === 0 && !this.#isSelf(entry)))
      this.#lookups.set(name, new NameLookup(name.host, () => lookedUp(this.#update())));
    this.#update();
  }

  /** Why a name could not be looked up; null if all could. */
  get failure(): string | null {
    return this.#describe(({ failure }) => failure !== null);
  }

  /** Why a name may have addresses that are missing here; null if none may. */
  get doubt(): string | null {
    return this.#describe(({ isUnknown }) => isUnknown);
  }

  /** Whether the first lookup of a name is still under way. */
  get isResolving(): boolean {
    return this.#lookups.values().some(({ isUnknown, failure }) => isUnknown && failure === null);
  }

  /** The name that an address stands for, which is what a certificate has. */
  nameOf(address: string): string | undefined {
    return this.#lookups.keys().find((name) => this.#addressesOf(name).map(formatAddress).includes(address))?.host;
  }

  stop(): void {
    for (const lookup of this.#lookups.values()) lookup.stop();
  }

  #describe(matches: (lookup: NameLookup) => boolean): string | null {
    for (const [name, lookup] of this.#lookups)
      if (matches(lookup)) return `${formatAddress(name)}: ${lookup.failure ?? "no answer from the resolver yet"}`;
    return null;
  }

  #addressesOf(entry: HostPort): HostPort[] {
    return this.#lookups.get(entry)?.hosts.map((host) => ({ host, port: entry.port })) ?? [entry];
  }

  /** Returns whether the addresses have changed. */
  #update(): boolean {
    const all = this.#entries.flatMap((entry) => this.#addressesOf(entry));
    const others = all.filter((address) => !this.#isSelf(address));
    const addresses = new Set(others.map(formatAddress));
    this.hasSelf ||= others.length < all.length;
    if (addresses.size === this.addresses.length && this.addresses.every((address) => addresses.has(address)))
      return false;
    this.addresses = [...addresses];
    return true;
  }

  #isSelf(entry: HostPort): boolean {
    const { address, boundTo } = this.#own;
    const host = canonicalHost(entry.host);
    const matches = (own: HostPort | null) => own?.port === entry.port && canonicalHost(own.host) === host;
    if (matches(parseAddress(address)) || matches(boundTo)) return true;
    if (entry.port !== boundTo.port || !isAnyHost(boundTo)) return false;
    // Debian resolves a machine's own name to 127.0.1.1, which no interface lists.
    return isLoopback(host) || ownHosts().includes(host);
  }
}
