import type { Activity, DialCause, Environment, Loops } from "../environment.ts";
import type { Policy } from "../policy/policy.ts";
import type { GossipOptions } from "../releases/options.ts";

/** What the redial loop needs of its node. */
export interface RedialNode {
  readonly options: GossipOptions;
  readonly environment: Environment;
  readonly policy: Policy;
  readonly address: string;
  readonly server: { isConnected(address: string): boolean };
  isDialled(address: string): boolean;
  dial(address: string, cause: DialCause): void;
}

const minPause = 100_000_000;

/**
 * Keeps a node connected to the peers that its policy names. It is paced like the bootstrap loop: a lost connection is
 * redialled at once, but rounds of dials are at least `bootstrapInterval` apart. A peer that the policy has only just
 * named need not wait for the next round.
 *
 * Rules: T1 (its pace), P5.
 */
export class RedialLoop implements Loops {
  readonly #node: RedialNode;
  /** Made at the first dial: under the shipped policy there never is one. */
  #pause: Activity | null = null;
  #isPausing = false;
  /** What the policy named last time, less what had to wait. */
  #named: readonly string[] = [];
  /** When addresses were dialled since the round began. */
  #dialledAt: Map<string, number> | null = null;

  constructor(node: RedialNode) {
    this.#node = node;
  }

  /** Dials the peers that are missing, now or when the pause is over. */
  check(): void {
    const node = this.#node;
    const named = node.policy.peers();
    const before = this.#named;
    const due: string[] = [];
    this.#named = named.filter((address) => before.includes(address) || !this.#isTooSoon(address));
    for (const address of this.#isPausing ? this.#named.filter((own) => !before.includes(own)) : named)
      if (this.#isMissing(address) && !due.includes(address)) due.push(address);
    if (due.length > 0 && !this.#isPausing) this.#beginRound();
    for (const address of due) {
      this.#dialledAt?.set(address, node.environment.elapsed());
      node.dial(address, "policy");
    }
  }

  /**
   * A stream carries infos both ways. Of two between the same nodes one would be closed as redundant, and dialled again
   * for ever.
   */
  #isMissing(address: string): boolean {
    const node = this.#node;
    return address !== node.address && !node.isDialled(address) && !node.server.isConnected(address);
  }

  #beginRound(): void {
    this.#isPausing = true;
    this.#dialledAt = new Map();
    this.#pause ??= this.#node.environment.activity(this, null);
    this.#pause.setTimer(this.#node.options.bootstrapInterval);
  }

  /** A policy that changes its mind with every failure would otherwise dial without end. */
  #isTooSoon(address: string): boolean {
    const dialledAt = this.#dialledAt?.get(address);
    return this.#isPausing && dialledAt !== undefined && this.#node.environment.elapsed() - dialledAt < minPause;
  }

  pass(): void {
    this.#isPausing = false;
    this.check();
  }

  stop(): void {
    this.#pause?.stop();
  }
}
