import { type Duration, minute, second } from "../../kernel/time.ts";
import type { MemberContext } from "./context.ts";
import type { Delegate } from "./delegates/delegate.ts";
import { isDskit, isSerf } from "./options.ts";
import type { PushPull } from "./push-pull.ts";
import { retransmitLimit } from "./scaling.ts";
import type { MemberView } from "./view.ts";

const dskitBackoff = { joinAttempts: 10, maxJoinBackoff: minute };

/** Nodes that start within this time from the beginning of a run count as started together. */
const jointStart = second;

/**
 * When the program around the library joins. Nothing else contacts a purged member, so only this heals a long
 * partition.
 */
export class Joiner {
  readonly #context: MemberContext;
  readonly #pushPull: PushPull;
  readonly #delegate: Delegate;

  constructor(context: MemberContext, pushPull: PushPull, view: MemberView, delegate: Delegate) {
    const { host, options } = context;
    this.#context = context;
    this.#pushPull = pushPull;
    this.#delegate = delegate;
    if (options.reconnectInterval > 0) this.#reconnectLater(view.failed);
    if (isSerf(options)) this.#joinFromSnapshot();
    if (this.#seeds().length === 0) {
      // A DNS name that lists no other node yet will do so later.
      if (host.joinsByDns) this.#startRejoining();
      return;
    }
    const delay = Math.max(this.#waitForSeeds(), options.joinAt - host.now()) + host.random() * options.joinWithin;
    host.after(delay, () => (isDskit(options) ? this.#joinFast() : this.#attempt(1, options.joinRetryInterval)));
  }

  #seeds(): number[] {
    const { host, peers } = this.#context;
    return host.seeds.filter((id) => id !== host.id).map((id) => peers.memberAt(id));
  }

  /**
   * Serf's agents retry only after 30 s, and real ones are started after their servers. So the random order of a joint
   * start must not decide whether the cluster forms.
   */
  #waitForSeeds(): Duration {
    const { host, options } = this.#context;
    const isEarly = isSerf(options) && host.now() < jointStart && host.seeds.every((id) => host.lifeOf(id) === 0);
    return isEarly ? jointStart : 0;
  }

  #joinFromSnapshot(): void {
    const { host, members, shared } = this.#context;
    this.#join(members.shuffled(shared.snapshots.open(host, members)), 1, () => {});
  }

  /** dskit fetches the state from a few random seeds before it joins them all. */
  #joinFast(): void {
    const { options, members } = this.#context;
    const seeds = this.#seeds();
    const enough = retransmitLimit(options.retransmitMult, seeds.length);
    this.#join(members.shuffled(seeds), enough, () => this.#attempt(1, options.joinRetryInterval));
  }

  #attempt(attempt: number, wait: Duration): void {
    const { host, options } = this.#context;
    const { joinAttempts = 0, maxJoinBackoff = 0 } = { ...(isDskit(options) && dskitBackoff), ...options };
    this.#join(this.#seeds(), Number.POSITIVE_INFINITY, (isJoined) => {
      if (isJoined) this.#delegate.joined?.();
      else this.#context.count("failedJoins");
      if (isJoined || wait === 0 || attempt === joinAttempts) {
        this.#startRejoining();
        return;
      }
      const longest = Math.max(wait, Math.min(2 * wait, maxJoinBackoff));
      const jitter = longest > wait ? host.random() * (longest - wait) : 0;
      host.after(wait + jitter, () => this.#attempt(attempt + 1, longest < maxJoinBackoff ? longest : wait));
    });
  }

  /** One exchange with each peer in turn, until `enough` have answered. */
  #join(peers: readonly number[], enough: number, done: (isJoined: boolean) => void): void {
    const next = (index: number, answers: number): void => {
      const peer = peers[index];
      if (peer === undefined || answers === enough) done(answers > 0);
      else this.#pushPull.exchange(peer, true, (isAnswered) => next(index + 1, answers + Number(isAnswered)));
    };
    next(0, 0);
  }

  /** dskit uses a ticker with a random phase; other programs sleep between joins. */
  #startRejoining(): void {
    const { host, options } = this.#context;
    const { rejoinInterval } = options;
    if (rejoinInterval === 0) return;
    const rejoin = () => {
      const tick = host.now() + rejoinInterval;
      this.#join(this.#seeds(), Number.POSITIVE_INFINITY, () =>
        host.after(isDskit(options) ? Math.max(0, tick - host.now()) : rejoinInterval, rejoin),
      );
    };
    host.after(isDskit(options) ? host.random() * rejoinInterval : rejoinInterval, rejoin);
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
