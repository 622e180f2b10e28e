import dns from "node:dns";
import { isIP } from "node:net";
import { networkInterfaces } from "node:os";
import { notNull } from "../../kernel/assert.ts";
import { formatAddress, type HostPort, isAnyHost, parseAddress } from "../grpc/address.ts";

/** A node's join list, with every address of each name in it. */
export class JoinList {
  /** Without the node's own. A new array whenever they change. */
  addresses: readonly string[] = [];
  /** Whether the node itself has been among them. */
  hasSelf = false;
  /** Why a name could not be looked up; null if all could. */
  failure: string | null = null;
  /** By entry: its addresses at the last lookup that succeeded. */
  readonly #found = new Map<HostPort, readonly HostPort[]>();
  readonly #names: readonly HostPort[];
  readonly #own: { readonly address: string; readonly listensAt: HostPort };

  constructor(join: readonly string[], own: { readonly address: string; readonly listensAt: HostPort }) {
    const entries = join.map((address) => notNull(parseAddress(address)));
    this.#own = own;
    this.#names = entries.filter((entry) => isIP(entry.host) === 0 && !this.#isSelf(entry));
    for (const entry of entries) this.#found.set(entry, this.#names.includes(entry) ? [] : [entry]);
    this.#update();
  }

  get hasNames(): boolean {
    return this.#names.length > 0;
  }

  /** The name that an address stands for, which is what a certificate has. */
  nameOf(address: string): string | undefined {
    return this.#names.find((name) => this.#found.get(name)?.some((found) => formatAddress(found) === address))?.host;
  }

  /** Looks all names up again. Never rejects. */
  async resolve(): Promise<void> {
    const failures = await Promise.all(this.#names.map((name) => this.#lookUp(name)));
    this.failure = failures.find((failure) => failure !== null) ?? null;
  }

  async #lookUp(name: HostPort): Promise<string | null> {
    try {
      const records = await dns.promises.lookup(name.host, { all: true });
      this.#found.set(
        name,
        records.map(({ address }) => ({ host: address, port: name.port })),
      );
      this.#update();
      return null;
    } catch (error) {
      return `${formatAddress(name)}: ${(error as Error).message}`;
    }
  }

  #update(): void {
    const all = [...this.#found.values()].flat();
    const others = all.filter((address) => !this.#isSelf(address));
    const addresses = new Set(others.map(formatAddress));
    this.hasSelf ||= others.length < all.length;
    if (addresses.size !== this.addresses.length || !this.addresses.every((address) => addresses.has(address)))
      this.addresses = [...addresses];
  }

  #isSelf({ host, port }: HostPort): boolean {
    const { address, listensAt } = this.#own;
    if (formatAddress({ host, port }) === address) return true;
    if (port !== listensAt.port) return false;
    if (!isAnyHost(listensAt)) return host === listensAt.host;
    return Object.values(networkInterfaces()).some((all) => all?.some((local) => local.address === host));
  }
}
