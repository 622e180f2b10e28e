import type { Activity, Environment, Loops } from "../environment.ts";
import { IdMap } from "../store/id-map.ts";
import type { AddressIndex } from "./address-index.ts";

/** What the bootstrap loop needs of its node. */
export interface BootstrapNode {
  /** Whether the policy wants a dial; by default, while the node lacks an outgoing connection or the sentinel (T1). */
  needsConnection(): boolean;
  /** False for an address that the policy skips or, in older releases, whose name does not resolve (T2). */
  mayBootstrapAt(address: string): boolean;
  startClient(address: string): void;
  checkStatus(): void;
}

/**
 * Finds a first connection, and a next one whenever the node has stalled.
 *
 * Rules: T1 to T4.
 */
export class Bootstrap implements Loops {
  readonly #node: BootstrapNode;
  readonly #addresses: AddressIndex;
  readonly #interval: number;
  readonly #loop: Activity;
  #resolvers: string[] = [];
  /** The addresses that the node learned rather than was given, by address index. */
  #learned = new IdMap<true>();
  #index = 0;
  /** The addresses with a bootstrap connection or dial, which are skipped until it ends (T3). */
  #attempted: readonly string[] = [];
  /** The loop pauses after each attempt, and then waits for a stall. Before its start, it counts as pausing. */
  #phase: "pausing" | "waiting" = "pausing";
  #stalled = false;

  constructor(options: { environment: Environment; node: BootstrapNode; addresses: AddressIndex; interval: number }) {
    this.#node = options.node;
    this.#addresses = options.addresses;
    this.#interval = options.interval;
    this.#loop = options.environment.activity(this, null);
  }

  get resolvers(): readonly string[] {
    return this.#resolvers;
  }

  get hasResolvers(): boolean {
    return this.#resolvers.length > 0;
  }

  /** Replaces the addresses to dial, and starts over at the first (T2). */
  setResolvers(addresses: readonly string[]): void {
    this.#resolvers = [...addresses];
    this.turnToLast();
  }

  /**
   * Adds an address learned through gossip, and returns false if it was learned before. Seed addresses do not count as
   * learned, so one may appear twice (D3).
   */
  addResolver(address: string): boolean {
    const index = this.#addresses.of(address);
    if (this.#learned.get(index)) return false;
    this.#learned.set(index, true);
    this.#resolvers.push(address);
    return true;
  }

  /** Moves the cursor to the last address, so that the next dial goes to one added later, or else to the first. */
  turnToLast(): void {
    this.#index = this.#resolvers.length - 1;
  }

  /** Replaces the addresses with learned ones. As in CockroachDB, the next dial goes to the second (H3). */
  relearnResolvers(addresses: readonly string[]): void {
    this.#resolvers = [];
    this.#learned = new IdMap();
    for (const address of addresses) this.addResolver(address);
    this.#index = 0;
  }

  start(): void {
    this.#attempt();
  }

  /** Starts without the first attempt, for a node that has its connections. */
  awaitStall(): void {
    this.pass();
  }

  stop(): void {
    this.#loop.stop();
  }

  /** Asks for another attempt. Any number of signals during a pause lead to one attempt after it (T1). */
  signalStalled(): void {
    this.#stalled = true;
    if (this.#phase === "waiting") this.#loop.signal();
  }

  /** The attempt to that address has ended (M2). */
  ended(address: string): void {
    const index = this.#attempted.indexOf(address);
    if (index >= 0) this.#attempted = this.#attempted.toSpliced(index, 1);
  }

  /** The next address in round-robin order that may be dialled and is not in use; null for none (T2). */
  nextAddress(): string | null {
    for (let tries = 0; tries < this.#resolvers.length; tries++) {
      this.#index = (this.#index + 1) % this.#resolvers.length;
      const address = this.#resolvers[this.#index] ?? "";
      if (this.#attempted.includes(address) || !this.#node.mayBootstrapAt(address)) continue;
      this.#attempted = this.#attempted.concat(address);
      return address;
    }
    return null;
  }

  /** The pause is over, or a signal ended the wait after it. */
  pass(): void {
    this.#phase = "waiting";
    if (!this.#stalled) return;
    this.#stalled = false;
    this.#attempt();
  }

  /** Dials the next address if the node needs a connection, then waits one interval (T1). */
  #attempt(): void {
    this.#phase = "pausing";
    this.#loop.setTimer(this.#interval);
    if (!this.#node.needsConnection()) return;
    const address = this.nextAddress();
    if (address === null) this.#node.checkStatus();
    else this.#node.startClient(address);
  }
}
