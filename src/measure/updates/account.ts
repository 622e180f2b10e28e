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

/** A delivery is a pair of an update and a node other than its origin. */
export interface DeliveryAccount extends Account {
  /** Arrivals after the deadline. They are done, unless `measure.deadline` is set. */
  readonly late: number;
  /** The part of `excused` that lost against another node's value. The rest is of nodes that went down. */
  readonly outranked: number;
  /** When the last one under way is due; null without any. */
  readonly lastDue: Time | null;
  /** When the account was closed: after the end of the run, if deliveries were open then. Absent before 0.4.0. */
  readonly closedAt?: Time;
  /** The part of `done` that was made after the end of the run, whose bytes are not counted. */
  readonly afterEnd?: number;
  /**
   * How long after the end of the run the missed ones were awaited, and whether the extra time ran out then. Absent if
   * none could still count, as after its expiry, and before 0.8.0.
   */
  readonly inVain?: { readonly waited: Duration; readonly hasGivenUp: boolean };
  /** Why some are still under way, although the run went on for them. */
  readonly obstacle?: string;
  /** The missed ones by what the run shows of their cause, the most frequent first. */
  readonly misses: readonly Miss[];
}

export type MissReason = "cutOff" | "originDown" | "saturated" | "expired" | "startedLater" | "late" | "overdue";

/** How many deliveries were missed for a reason, and one of them. */
export interface Miss {
  readonly reason: MissReason;
  readonly count: number;
  readonly key: string;
  readonly origin: number;
  readonly publishedAt: Time;
  readonly node: number;
  /** How many nodes wrote the key; absent for one. */
  readonly writers?: number;
  /** The faults that lay on its way, as indices into `Measurements.faults`. Absent for none, and before 0.7.0. */
  readonly faults?: readonly number[];
  /** The copies that the network lost on its way, with the sender and the receiver of the first. Absent for none. */
  readonly lostCopies?: { readonly count: number; readonly from: number; readonly to: number };
  /** What ended it while those faults lasted: its expiry, or the outage of its only holder. Absent for neither. */
  readonly ended?: { readonly by: "expired" | "originDown"; readonly at: Time };
}

/** The deliveries that were still under way when the run had to stop waiting for them. */
export function undecidedOf(account: DeliveryAccount | undefined): number {
  return account?.obstacle ? account.underWay : 0;
}

/** Says which deliveries were left undecided, in runs that could not go on; null for none. */
export function formatUndecided(accounts: readonly DeliveryAccount[]): string | null {
  const count = sumBy(accounts, ({ underWay }) => underWay);
  if (count === 0) return null;
  const why = accounts.find(({ obstacle }) => obstacle)?.obstacle ?? "the run was stopped before their deadline";
  return `${formatCount(count)} of ${formatCount(sumBy(accounts, ({ owed }) => owed))} deliveries undecided: ${why}`;
}
