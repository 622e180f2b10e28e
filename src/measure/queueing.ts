import { sumBy } from "../kernel/sum.ts";
import { type Duration, second } from "../kernel/time.ts";
import type { LimitedQueue } from "../network/fabric/host-queue.ts";
import type { Scenario } from "../scenario/scenario.ts";
import type { Probe } from "../simulation/trace.ts";

/** The queues that overflowed or, without `network.buffer`, grew longer than most real ones can; and the worst of them. */
export interface Queueing extends Pick<LimitedQueue, "kind" | "ends"> {
  readonly count: number;
  /** Packets that all of them dropped. */
  readonly drops: number;
  /** The longest that a packet waited in the worst one. */
  readonly longestWait: Duration;
}

const longWait: Duration = 1 * second;

export function queueingProbe({ network }: Scenario): Probe & { measurement(): { queueing?: Queueing } } {
  let queueing: Queueing | undefined;
  return {
    queues(time, queues) {
      const found = queues
        .map(({ kind, ends, queue }) => ({ kind, ends, ...queue.loadAt(time) }))
        .filter(({ drops, longestWait }) => (network.buffer === undefined ? longestWait >= longWait : drops > 0))
        .sort((a, b) => b.drops - a.drops || b.longestWait - a.longestWait);
      if (found[0] === undefined) return;
      const { kind, ends, longestWait } = found[0];
      queueing = { kind, ends, count: found.length, drops: sumBy(found, ({ drops }) => drops), longestWait };
    },
    measurement: () => (queueing === undefined ? {} : { queueing }),
  };
}
