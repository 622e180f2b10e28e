import { sumBy } from "../../kernel/sum.ts";
import type { Duration, Time } from "../../kernel/time.ts";
import { formatCount } from "../../kernel/units.ts";

/** Everything that was owed ends in exactly one state: `owed` = `done` + `underWay` + `missed` + `excused`. */
export interface Account {
  readonly deadline: Duration;
  readonly owed: number;
  readonly done: number;
  readonly underWay: number;
  readonly missed: number;
  readonly excused: number;
}

/** The account of deliveries. A delivery is a pair of an update and a node other than its origin. */
export interface DeliveryAccount extends Account {
  /** The number of arrivals after the deadline. They count as done, unless `measure.deadline` is set. */
  readonly late: number;
  /** The excused deliveries that lost against another node's value. The others were owed to nodes that went down. */
  readonly outranked: number;
  /** When the last delivery that is under way is due, or null if none is under way. */
  readonly lastDue: Time | null;
  /** When the account was closed: after the end of the run, if deliveries were open then. */
  readonly closedAt: Time;
  /** The part of `done` that was made after the end of the run, whose bytes are not counted. */
  readonly afterEnd?: number;
  /**
   * How long after the end of the run the missed deliveries were awaited, and whether the extra time ran out while a
   * live node held one. This is absent if none could still have counted, as after its expiry or behind a lasting
   * partition.
   */
  readonly inVain?: { readonly waited: Duration; readonly hasGivenUp: boolean };
  /** Why some deliveries are still under way, although the run was extended for them. */
  readonly obstacle?: string;
  /** The missed deliveries, grouped by the cause that the run shows, the most frequent first. */
  readonly misses: readonly Miss[];
}

export type MissReason = "cutOff" | "originDown" | "saturated" | "expired" | "startedLater" | "late" | "overdue";

/** The number of deliveries that were missed for one reason, and an example of them. */
export interface Miss {
  readonly reason: MissReason;
  readonly count: number;
  readonly key: string;
  readonly origin: number;
  readonly publishedAt: Time;
  readonly node: number;
  /** The number of nodes that wrote the key; absent if only one did. */
  readonly writers?: number;
  /** The faults on the update's way, as indices into `Measurements.faults`; absent for none. */
  readonly faults?: readonly number[];
  /** The copies of the update that the network lost, and the sender and receiver of the first; absent for none. */
  readonly lostCopies?: { readonly count: number; readonly from: number; readonly to: number };
  /** What ended the update during those faults, if anything did: its expiry, or the outage of its only holder. */
  readonly ended?: { readonly by: "expired" | "originDown"; readonly at: Time };
}

/** The deliveries that were still under way when the run had to stop waiting for them. */
export function undecidedOf(account: DeliveryAccount | null): number {
  return account?.obstacle ? account.underWay : 0;
}

/** Says which deliveries were left undecided, in runs that could not go on; null for none. */
export function formatUndecided(accounts: readonly DeliveryAccount[]): string | null {
  const count = sumBy(accounts, ({ underWay }) => underWay);
  if (count === 0) return null;
  const why = accounts.find(({ obstacle }) => obstacle)?.obstacle ?? "the run was stopped before their deadline";
  return `${formatCount(count)} of ${formatCount(sumBy(accounts, ({ owed }) => owed))} deliveries undecided: ${why}`;
}
