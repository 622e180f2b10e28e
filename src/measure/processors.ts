import type { Time } from "../kernel/time.ts";
import type { ProcessorLoad } from "../simulation/processor.ts";
import type { Probe } from "../simulation/trace.ts";
import type { ProcessorsMeasurement } from "./measurements.ts";
import { summarize } from "./statistics.ts";

/** Each node's processor utilization while it was up. A shared processor counts for each of its nodes. */
export function processorsProbe(options: { nodes: number }): Probe & { measurement(): ProcessorsMeasurement } {
  const latest = new Array<Life | null>(options.nodes).fill(null);
  let measured: ProcessorsMeasurement = { busy: summarize([]), backlog: summarize([]) };
  return {
    nodeUp(time, node, _, load) {
      latest[node - 1] = {
        load,
        before: load.busy,
        after: null,
        from: time,
        to: null,
        earlier: latest[node - 1] ?? null,
      };
    },
    nodeDown(time, node) {
      const life = latest[node - 1];
      if (life == null) return;
      life.to = time;
      life.after = life.load.busy;
    },
    // The loads are live, and the run may go on after its end.
    ended(endTime) {
      const ran = latest.filter((life) => life !== null);
      const busy = ran.map((life) => busyShare(life, endTime));
      measured = { busy: summarize(busy), backlog: summarize(ran.map(longestBacklog)) };
    },
    measurement: () => measured,
  };
}

interface Life {
  readonly load: ProcessorLoad;
  /** The processor's busy time at the start and the end of this life. A shared one also works outside it. */
  readonly before: Time;
  after: Time | null;
  readonly from: Time;
  to: Time | null;
  readonly earlier: Life | null;
}

function busyShare(latest: Life, endTime: Time): number {
  let [busy, up] = [0, 0];
  for (let life: Life | null = latest; life !== null; life = life.earlier) {
    busy += (life.after ?? life.load.busy) - life.before;
    up += (life.to ?? endTime) - life.from;
  }
  return up === 0 ? 0 : Math.min(1, busy / up);
}

function longestBacklog(latest: Life): number {
  let longest = 0;
  for (let life: Life | null = latest; life !== null; life = life.earlier)
    longest = Math.max(longest, life.load.backlog);
  return longest;
}
