import { shuffled } from "../../gossip/store/shuffle.ts";
import type { Member } from "./interface.ts";
import type { Platform } from "./platform.ts";
import type { Roster } from "./roster.ts";

/** An address at which no member is known. Times are `Platform.elapsed`. */
interface Absent {
  readonly since: number;
  /** From then on it is dialled only by a node that is cut off. */
  readonly giveUpAt: number;
  nextDialAt: number;
}

/** How many former members are kept in mind. */
const maxAbsent = 100;

// In ticks, which are seconds by default.
const longestPause = 60;
const patience = { left: 600, failed: 24 * 3600 } as const;

/**
 * Looks for nodes that ought to be members. After a long partition each side has a sentinel of its own, and the core
 * would be content: so the holder dials former members and join addresses, ever more rarely. It also gives the core the
 * live members to dial first when the node is cut off, in place of every address that was ever heard of.
 */
export class PeerSearch {
  readonly #platform: Platform;
  readonly #roster: Roster;
  /** Oldest first. */
  readonly #absent = new Map<string, Absent>();
  /** Join addresses that this node has yet to try: they may be clusters of their own. */
  readonly #untried: Set<string>;
  #hasChanged = false;

  constructor(platform: Platform, roster: Roster) {
    const { join, remembered, address } = platform;
    this.#platform = platform;
    this.#roster = roster;
    this.#untried = new Set(join.length > 1 ? join.filter((other) => other !== address) : []);
    for (const other of remembered.toReversed()) this.#miss(other, "failed");
    for (const other of join) this.#miss(other, "failed");
  }

  joined({ address }: Member): void {
    this.#absent.delete(address);
    this.#untried.delete(address);
    this.#hasChanged = true;
    // The first address is worth storing at once.
    if (this.#roster.size === 1) this.share();
  }

  left({ address }: Member, reason: keyof typeof patience): void {
    this.#miss(address, reason);
    this.#hasChanged = true;
  }

  /** Once a tick; dials one address at most. */
  tick(holdsSentinel: boolean): void {
    if (this.#platform.isGuest()) return;
    if (this.#hasChanged) this.share();
    const [untried] = this.#untried;
    if (untried !== undefined) {
      this.#untried.delete(untried);
      this.#platform.dial(untried);
    } else if (holdsSentinel) {
      this.#dialAbsent();
    }
  }

  /** Passes the addresses on, to the core and to the node's next life. */
  share(): void {
    const platform = this.#platform;
    if (!this.#hasChanged || platform.isGuest()) return;
    this.#hasChanged = false;
    const live = this.#roster.others().map(({ address }) => address);
    const absent = [...this.#absent.keys()].reverse();
    const rng = { uniform: () => platform.random() };
    platform.gossip.setBootstrapAddresses([...shuffled(live, rng), ...absent]);
    platform.remember([...live, ...absent].slice(0, maxAbsent));
  }

  #dialAbsent(): void {
    const now = this.#platform.elapsed();
    const { tick } = this.#platform.timing;
    const due = [...this.#absent].filter(([, { nextDialAt, giveUpAt }]) => nextDialAt <= now && now < giveUpAt);
    const [first] = due.sort(([, a], [, b]) => a.nextDialAt - b.nextDialAt);
    if (first === undefined) return;
    const [address, absent] = first;
    absent.nextDialAt = now + Math.min((now - absent.since) / 2 + 2 * tick, longestPause * tick);
    this.#platform.dial(address);
  }

  #miss(address: string, reason: keyof typeof patience): void {
    const { join, timing } = this.#platform;
    if (address === this.#platform.address) return;
    const since = this.#platform.elapsed();
    const giveUpAt = join.includes(address) ? Number.POSITIVE_INFINITY : since + patience[reason] * timing.tick;
    this.#absent.delete(address);
    this.#absent.set(address, { since, giveUpAt, nextDialAt: since + 2 * timing.tick });
    if (this.#absent.size <= maxAbsent + join.length) return;
    const oldest = [...this.#absent.keys()].find((other) => !join.includes(other));
    if (oldest !== undefined) this.#absent.delete(oldest);
  }
}
