import type { MemberContext } from "./context.ts";
import type { Delegate } from "./delegates/delegate.ts";
import type { PushPull } from "./push-pull.ts";
import type { MemberView } from "./view.ts";

/**
 * When the program around the library joins. Nothing else contacts a purged member, so only this heals a long
 * partition.
 */
export class Joiner {
  readonly #context: MemberContext;
  readonly #pushPull: PushPull;
  readonly #seeds: readonly number[];

  constructor(context: MemberContext, parts: { pushPull: PushPull; view: MemberView; delegate: Delegate }) {
    const { host, options } = context;
    this.#context = context;
    this.#pushPull = parts.pushPull;
    this.#seeds = host.seeds.filter((id) => id !== host.id);
    if (options.reconnectInterval > 0) this.#reconnectLater(parts.view.failed);
    if (this.#seeds.length === 0) return;
    const delay = Math.max(0, options.joinAt - host.now()) + host.random() * options.joinWithin;
    context.host.after(delay, () => this.#joinFirst(parts.delegate));
  }

  #joinFirst(delegate: Delegate): void {
    const { joinRetryInterval } = this.#context.options;
    this.#join(0, false, (isJoined) => {
      if (isJoined) delegate.announce?.("join");
      else this.#context.count("failedJoins");
      if (isJoined || joinRetryInterval === 0) this.#rejoinLater();
      else this.#context.host.after(joinRetryInterval, () => this.#joinFirst(delegate));
    });
  }

  /** One exchange with each seed in turn, also after one has answered. */
  #join(index: number, isJoined: boolean, done: (isJoined: boolean) => void): void {
    const seed = this.#seeds[index];
    if (seed === undefined) done(isJoined);
    else this.#pushPull.exchange(seed, true, (isAnswered) => this.#join(index + 1, isJoined || isAnswered, done));
  }

  #rejoinLater(): void {
    const { rejoinInterval } = this.#context.options;
    if (rejoinInterval > 0)
      this.#context.host.after(rejoinInterval, () => this.#join(0, false, () => this.#rejoinLater()));
  }

  /**
   * Serf tries with the probability failed / living, so that the cluster as a whole tries each failed member once in an
   * interval.
   */
  #reconnectLater(failed: Map<number, number>): void {
    const { host, options, members } = this.#context;
    this.#context.host.after(options.reconnectInterval, () => {
      for (const [id, since] of failed) if (host.now() - since > options.reconnectTimeout) failed.delete(id);
      const isTried = host.random() * members.living < failed.size;
      const peer = isTried ? [...failed.keys()][Math.floor(host.random() * failed.size)] : undefined;
      if (peer === undefined) this.#reconnectLater(failed);
      else this.#pushPull.exchange(peer, true, () => this.#reconnectLater(failed));
    });
  }
}
