import { sumBy } from "../kernel/sum.ts";
import type { Duration, Time } from "../kernel/time.ts";
import { formatPercent } from "../kernel/units.ts";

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
}

/** A run that ends in the middle of a steady workload leaves fewer of its deliveries under way. */
const usuallyUnderWay = 0.2;

/** Says so if too much is under way for the delivery ratio to mean much; otherwise null. */
export function formatUndecided(accounts: readonly Account[]): string | null {
  const share = sumBy(accounts, ({ underWay }) => underWay) / sumBy(accounts, ({ owed }) => owed);
  return share > usuallyUnderWay ? `${formatPercent(share)} of the deliveries were still under way at the end` : null;
}
