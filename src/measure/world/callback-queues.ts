import type { Duration } from "../../kernel/time.ts";
import type { Probe } from "../../simulation/trace.ts";
import type { CallbackQueuesMeasurement } from "../measurements.ts";
import { Histogram } from "../stats/histogram.ts";
import { summarize } from "../stats/statistics.ts";

/** Measures how long infos waited for callbacks that take time, and how many waited at once. */
export function callbackQueuesProbe(): Probe & { measurement(): CallbackQueuesMeasurement } {
  const waits = new Histogram();
  /** The most infos that waited for one worker, by node id. */
  const lengths = new Map<number, number>();
  const note = (node: number, length: number) => {
    if (length > (lengths.get(node) ?? -1)) lengths.set(node, length);
  };
  return {
    callbacksWait: (_, node, count) => note(node, count),
    callbackStarted(_, node, waited: Duration) {
      waits.add(waited);
      note(node, 0);
    },
    measurement: () => ({ wait: waits.summary(), length: summarize(lengths.values()) }),
  };
}
