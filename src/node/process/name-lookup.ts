import dns from "node:dns";
import { descriptorShortage } from "../grpc/local-failure.ts";

/** Milliseconds. */
const lookupTimeout = 5000;

/** Looks up one host name again and again. */
export class NameLookup {
  /** From the last lookup that succeeded. */
  hosts: readonly string[] = [];
  /** Why the last lookup failed; null if it did not. */
  failure: string | null = null;
  #isMissing = false;
  #outstanding = 0;
  #timer: NodeJS.Timeout | undefined;
  #hasStopped = false;
  readonly #name: string;
  readonly #settled: () => number;

  /** `settled` is called after each answer or timeout, and returns the milliseconds until the next lookup. */
  constructor(name: string, settled: () => number) {
    this.#name = name;
    this.#settled = settled;
    void this.#lookUp();
  }

  /** Whether the resolver has yet to give addresses, or to say that the name has none. */
  get isUnknown(): boolean {
    return this.hosts.length === 0 && !this.#isMissing;
  }

  stop(): void {
    this.#hasStopped = true;
    clearTimeout(this.#timer);
  }

  async #lookUp(): Promise<void> {
    // A lookup cannot be cancelled and occupies a thread of libuv's pool, so retries back off. A late answer counts.
    const timeout = lookupTimeout * 2 ** this.#outstanding++;
    this.#schedule(timeout, () => this.#settle(`no answer from the resolver within ${timeout / 1000} s`, false));
    // A resolver that cannot open its files or a socket may report that the name does not exist.
    const shortage = descriptorShortage();
    try {
      const records = await dns.promises.lookup(this.#name, { all: true });
      this.hosts = records.map(({ address }) => address);
      this.#settle(null, records.length === 0);
    } catch (error) {
      const { message, code } = (shortage ?? descriptorShortage() ?? error) as NodeJS.ErrnoException;
      this.#settle(message, code === "ENOTFOUND" || code === "ENODATA");
    }
    this.#outstanding--;
  }

  #settle(failure: string | null, isMissing: boolean): void {
    if (this.#hasStopped) return;
    this.failure = failure;
    this.#isMissing = isMissing;
    this.#schedule(this.#settled(), () => void this.#lookUp());
  }

  #schedule(delay: number, action: () => void): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(action, Math.min(delay, 2 ** 31 - 1));
  }
}
