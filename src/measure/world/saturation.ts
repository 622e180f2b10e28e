import { type Duration, second, type Time } from "../../kernel/time.ts";
import type { LimitedQueue, QueueLoad } from "../../network/fabric/host-queue.ts";
import { derivedDeadlines } from "../../scenario/timeline/deadlines.ts";
import type { Driver } from "../../simulation/driver.ts";
import type { ProcessorLoad } from "../../simulation/processor.ts";
import type { Probe } from "../../simulation/trace.ts";
import type { StateTable } from "./state-table.ts";

/** The saturated links or processors of one kind, and the worst of them. */
export interface Saturation extends Pick<LimitedQueue, "ends"> {
  readonly kind: LimitedQueue["kind"] | "processor";
  readonly count: number;
  /** The longest time for which the worst link or processor was busy without a pause. */
  readonly busyFor: Duration;
  /** The share of the run in which the worst link or processor was busy. */
  readonly busyShare: number;
  /** Whether the worst link or processor had a backlog when the run ended. */
  readonly atEnd: boolean;
  /** The bytes that waited in all saturated links of this kind at the end. */
  readonly queuedBytes: number;
}

/** The busy share at which a link counts as full. It is below 1, since senders that shed load or wait leave gaps. */
export const maxBusyShare = 0.8;

export interface SaturationProbe extends Probe {
  /** Notes the publication of a measured update. */
  readonly published: (time: Time) => void;
  /** Whether a link or a processor ends the run with a backlog that the workload keeps feeding. */
  readonly isOverloaded: () => boolean;
  measurement(): Saturation[];
}

/**
 * A link or a processor is saturated if it is busy most of the time, or has a backlog: no pause for as long as a
 * delivery may take (or half the run).
 */
export function saturationProbe(pace: Pick<Driver, "scenario" | "timing">, table: StateTable): SaturationProbe {
  let end: Time = Number.POSITIVE_INFINITY;
  let lastPublication: Time = Number.NEGATIVE_INFINITY;
  let limit = 0;
  const found = new Map<Saturation["kind"], Saturation>();
  const note = (kind: Saturation["kind"], ends: readonly number[], load: ProcessorLoad | QueueLoad) => {
    const busyShare = Math.min(1, load.busy / end);
    if (load.backlog < limit && (end < limit || busyShare < maxBusyShare)) return;
    const own = { kind, ends, busyFor: load.backlog, busyShare, atEnd: load.currentBacklog >= limit };
    const others = found.get(kind) ?? { ...own, count: 0, queuedBytes: 0 };
    const queuedBytes = others.queuedBytes + ("queuedBytes" in load ? load.queuedBytes : 0);
    found.set(kind, { ...(worstFirst(own, others) < 0 ? own : others), count: others.count + 1, queuedBytes });
  };
  const measurement = () => [...found.values()].sort(worstFirst);
  return {
    queues(time, queues) {
      end = time;
      const { scenario, timing } = pace;
      limit = Math.max(2 * second, Math.min(derivedDeadlines(scenario, timing).delivery, scenario.duration / 2));
      for (const { kind, ends, queue } of queues) note(kind, ends, queue.loadAt(time));
      for (const node of table.started) note("processor", [node], table.loadOf(node));
    },
    published(time) {
      if (time <= end) lastPublication = time;
    },
    isOverloaded() {
      const { workload, duration } = pace.scenario;
      const [worst] = measurement();
      // A run that `stop` ends is in the middle of its start-up.
      if (!worst?.atEnd || end < duration) return false;
      // Only the run shows whether code or a recording went on publishing.
      const wasStillPublishing = end - lastPublication < worst.busyFor / 2;
      return workload.some((item) => ("infos" in item ? item.every !== null : wasStillPublishing));
    },
    measurement,
  };
}

function worstFirst(a: Pick<Saturation, "atEnd" | "busyFor">, b: typeof a): number {
  return Number(b.atEnd) - Number(a.atEnd) || b.busyFor - a.busyFor;
}
