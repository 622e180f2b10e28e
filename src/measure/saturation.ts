import { type Duration, second } from "../kernel/time.ts";
import type { LimitedQueue, QueueLoad } from "../network/fabric/host-queue.ts";
import type { Driver } from "../simulation/driver.ts";
import type { ProcessorLoad } from "../simulation/processor.ts";
import type { Probe } from "../simulation/trace.ts";
import { derivedDeadlines } from "./deadlines.ts";

/** The saturated links or processors of one kind, and the worst of them. */
export interface Saturation extends Pick<LimitedQueue, "ends"> {
  readonly kind: LimitedQueue["kind"] | "processor";
  readonly count: number;
  /** The longest that the worst one was busy without a pause. */
  readonly busyFor: Duration;
  /** Whether it was still saturated when the run ended. */
  readonly atEnd: boolean;
  /** What waited in all of these links at the end. */
  readonly queuedBytes: number;
}

/** A link or a processor is saturated once it has had no pause for as long as a delivery may take, or half the run. */
export function saturationProbe({ scenario, timing }: Driver): Probe & { measurement(): Saturation[] } {
  const limit = Math.max(2 * second, Math.min(derivedDeadlines(scenario, timing).delivery, scenario.duration / 2));
  const processors = new Map<number, ProcessorLoad>();
  const found = new Map<Saturation["kind"], Saturation>();
  const note = (kind: Saturation["kind"], ends: readonly number[], load: ProcessorLoad | QueueLoad) => {
    if (load.backlog < limit) return;
    const own = { kind, ends, busyFor: load.backlog, atEnd: load.currentBacklog >= limit };
    const others = found.get(kind) ?? { ...own, count: 0, queuedBytes: 0 };
    const queuedBytes = others.queuedBytes + ("queuedBytes" in load ? load.queuedBytes : 0);
    found.set(kind, { ...(worstFirst(own, others) < 0 ? own : others), count: others.count + 1, queuedBytes });
  };
  return {
    nodeUp: (_, node, __, load) => void processors.set(node, load),
    queues(time, queues) {
      for (const { kind, ends, queue } of queues) note(kind, ends, queue.loadAt(time));
      for (const [node, load] of processors) note("processor", [node], load);
    },
    measurement: () => [...found.values()].sort(worstFirst),
  };
}

function worstFirst(a: Pick<Saturation, "atEnd" | "busyFor">, b: typeof a): number {
  return Number(b.atEnd) - Number(a.atEnd) || b.busyFor - a.busyFor;
}
