import type { Time } from "../kernel/time.ts";
import type { ProcessorLoad } from "../simulation/processor.ts";
import type { Probe } from "../simulation/trace.ts";
import type { ProcessorsMeasurement } from "./measurements.ts";
import { summarize } from "./statistics.ts";

/** How busy each node's processor was while the node was up. A processor that nodes share counts for each of them. */
export function processorsProbe(options: { nodes: number }): Probe & { measurement(): ProcessorsMeasurement } {
  const lives = new Array<readonly Life[]>(options.nodes).fill([]);
  const end = (time: Time, node: number) => {
    const life = lives[node - 1]?.at(-1);
    if (life !== undefined) life.to ??= time;
  };
  return {
    nodeUp(time, node, _, load) {
      // An array that grows in place reserves 17 elements at once.
      lives[node - 1] = (lives[node - 1] ?? []).concat({ load, before: load.busy, from: time, to: null });
    },
    nodeDown: end,
    ended(time) {
      for (const index of lives.keys()) end(time, index + 1);
    },
    measurement() {
      const ran = lives.filter((some) => some.length > 0);
      return { busy: summarize(ran.map(busyShare)), backlog: summarize(ran.map(longestBacklog)) };
    },
  };
}

interface Life {
  readonly load: ProcessorLoad;
  /** Of a shared processor: how long it had worked by then. */
  readonly before: Time;
  readonly from: Time;
  to: Time | null;
}

function busyShare(lives: readonly Life[]): number {
  const busy = lives.reduce((sum, { load, before }) => sum + load.busy - before, 0);
  const up = lives.reduce((sum, { from, to }) => sum + (to ?? from) - from, 0);
  return up === 0 ? 0 : Math.min(1, busy / up);
}

function longestBacklog(lives: readonly Life[]): number {
  return lives.reduce((longest, { load }) => Math.max(longest, load.backlog), 0);
}
