import { sumBy } from "../../kernel/sum.ts";
import { type Duration, second } from "../../kernel/time.ts";
import type { LimitedQueue } from "../../network/fabric/host-queue.ts";
import type { Probe } from "../../simulation/trace.ts";

/** The queues that overflowed or held a packet for long, and the worst of them. */
export interface Queueing extends Pick<LimitedQueue, "kind" | "ends"> {
  /** The number of queues that overflowed or, if none did, that held a packet for long. */
  readonly count: number;
  /** The number of packets that all queues together dropped. */
  readonly drops: number;
  /** The longest time that a packet waited in the worst queue. */
  readonly longestWait: Duration;
}

const longWait: Duration = 1 * second;

export function queueingProbe(): Probe & { measurement(): { queueing?: Queueing } } {
  let queueing: Queueing | undefined;
  return {
    queues(time, queues) {
      const found = queues
        .map(({ kind, ends, queue }) => ({ kind, ends, ...queue.loadAt(time) }))
        .filter(({ drops, longestWait }) => drops > 0 || longestWait >= longWait)
        .sort((a, b) => b.drops - a.drops || b.longestWait - a.longestWait);
      if (found[0] === undefined) return;
      const { kind, ends, longestWait } = found[0];
      const count = found.filter(({ drops }) => drops > 0).length || found.length;
      queueing = { kind, ends, count, drops: sumBy(found, ({ drops }) => drops), longestWait };
    },
    measurement: () => (queueing === undefined ? {} : { queueing }),
  };
}
