import type { Duration } from "../../kernel/time.ts";
import { statistics } from "../../scenario/metrics/metric.ts";
import type { AccountDeadlines } from "../../scenario/timeline/deadlines.ts";
import { Sample } from "../stats/sample.ts";
import type { Summary } from "../stats/statistics.ts";
import type { Account } from "../updates/account.ts";

/** How long the live nodes took to notice an outage or a return, or how long it went unnoticed. */
export interface Wait {
  readonly time: Duration;
  /** A wait is `reversed` if the node came back or went down again first, and `open` if the run ended first. */
  readonly end: "noticed" | "reversed" | "open";
}

/** The waits behind each distribution of `detection`. */
export type Waits = Readonly<Record<"connections" | "liveness" | "dead" | "returned", readonly Wait[]>>;

export interface DetectionTimes {
  /** The times for reports and comparisons, where a statistic that an unfinished wait would raise is a lower bound. */
  readonly reported: Summary<Duration>;
  /** The times for limits, which censor only missed detections. Other waits count once `least` exceeds the limit. */
  readonly judged: Summary<Duration>;
  readonly least: Summary<Duration>;
}

export function detectionTimes<Kind extends string>(
  waits: Readonly<Record<Kind, readonly Wait[]>>,
  kind: Kind,
  deadlines: AccountDeadlines,
): DetectionTimes {
  const sample = new Sample();
  for (const { time, end } of waits[kind]) {
    if (end === "noticed") sample.add(time);
    else if (time > deadlineFor(kind, deadlines)) sample.addCensored(time);
    else sample.addUnderWay(time);
  }
  const [judged, least] = [sample.summary(), sample.leastSummary()];
  const raised = statistics.filter((name) => (least[name] ?? 0) > (judged[name] ?? Number.POSITIVE_INFINITY));
  if (raised.length === 0) return { reported: judged, judged, least };
  const censored = statistics.filter((name) => raised.includes(name) || judged.censored?.includes(name));
  const bounds = Object.fromEntries(raised.map((name) => [name, least[name]]));
  return { reported: { ...judged, ...bounds, censored }, judged, least };
}

/** Counts each outage and each return once. Liveness records expire by themselves, so no node owes their detection. */
export function detectionAccount(waits: Waits, deadlines: AccountDeadlines): Account {
  const account = { deadline: deadlines.detection, owed: 0, done: 0, underWay: 0, missed: 0, excused: 0 };
  for (const kind of ["connections", "dead", "returned"] as const) {
    account.owed += waits[kind].length;
    for (const { time, end } of waits[kind]) {
      const isMissed = time > deadlineFor(kind, deadlines) && (end !== "noticed" || deadlines.isStrict);
      account[isMissed ? "missed" : stateAfter[end]]++;
    }
  }
  return account;
}

const stateAfter = { noticed: "done", reversed: "excused", open: "underWay" } as const;

/** The news of a return is a delivery from a node that has just started. */
function deadlineFor(kind: string, { detection, join, delivery }: AccountDeadlines): Duration {
  return kind === "returned" ? join + delivery : detection;
}
