import type { Activity, DialCause, Environment, Loops } from "../environment.ts";
import type { Policy } from "../policy/policy.ts";
import type { GossipOptions } from "../releases/options.ts";

/** What the redial loop needs of its node. */
export interface RedialNode {
  readonly options: GossipOptions;
  readonly environment: Environment;
  readonly policy: Policy;
  isDialled(address: string): boolean;
  dial(address: string, cause: DialCause): void;
}

/**
 * Keeps a node connected to the peers that its policy names. It is paced like the bootstrap loop: a lost connection is redialled at once, but
 * rounds of dials are at least `bootstrapInterval` apart.
 *
 * Rules: T1 (its pace).
 */
export class RedialLoop implements Loops {
  readonly #node: RedialNode;
  /** Made at the first dial: under the shipped policy there never is one. */
  #pause: Activity | null = null;
  #isPausing = false;

  constructor(node: RedialNode) {
    this.#node = node;
  }

  /** Dials the peers that are missing, now or when the pause is over. */
  check(): void {
    if (this.#isPausing) return;
    const node = this.#node;
    const missing = node.policy.peers().filter((address) => !node.isDialled(address));
    if (missing.length === 0) return;
    this.#isPausing = true;
    this.#pause ??= node.environment.activity(this, null);
    this.#pause.setTimer(node.options.bootstrapInterval);
    for (const address of missing) node.dial(address, "policy");
  }

  pass(): void {
    this.#isPausing = false;
    this.check();
  }

  stop(): void {
    this.#pause?.stop();
  }
}
