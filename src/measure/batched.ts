import { assertDefined } from "../kernel/assert.ts";
import type { Probe } from "../simulation/trace.ts";
import type { TracedInfo } from "../simulation/traced.ts";
import { NumberLog } from "./stats/number-log.ts";
import type { LifeEvents } from "./world/liveness.ts";

const batchSize = 8192;

type BatchedProbe = Pick<
  Probe,
  "stored" | "wrote" | "ephemeralChanged" | keyof LifeEvents | "fault" | "ended" | "isWaiting"
>;

/**
 * Passes stored infos on to probes in batches, so that their tables stay in the CPU's cache. The probes get only the
 * events of `BatchedProbe`, in their original order.
 */
export function batched(all: readonly BatchedProbe[]) {
  let probes = all;
  const times = new NumberLog();
  const nodes: number[] = [];
  const infos: TracedInfo[] = [];
  const flush = () => {
    if (times.length === 0) return;
    for (const probe of probes) {
      for (let at = 0; at < times.length; at++)
        probe.stored?.(times.at(at), assertDefined(nodes[at]), assertDefined(infos[at]));
    }
    times.length = 0;
  };
  return {
    flush,
    stored(time, node, info) {
      nodes[times.length] = node;
      infos[times.length] = info;
      times.push(time);
      if (times.length === batchSize) flush();
    },
    wrote(...event) {
      flush();
      for (const probe of probes) probe.wrote?.(...event);
    },
    ephemeralChanged(...event) {
      flush();
      for (const probe of probes) probe.ephemeralChanged?.(...event);
    },
    nodeUp(...event) {
      flush();
      for (const probe of probes) probe.nodeUp?.(...event);
    },
    nodeDown(...event) {
      flush();
      for (const probe of probes) probe.nodeDown?.(...event);
    },
    suspended(...event) {
      flush();
      for (const probe of probes) probe.suspended?.(...event);
    },
    resumed(...event) {
      flush();
      for (const probe of probes) probe.resumed?.(...event);
    },
    fault(...event) {
      flush();
      for (const probe of probes) probe.fault?.(...event);
    },
    ended(time) {
      flush();
      for (const probe of probes) probe.ended?.(time);
      probes = probes.filter(({ isWaiting }) => isWaiting !== undefined);
    },
    isWaiting(moment) {
      flush();
      return probes.filter((probe) => probe.isWaiting?.(moment)).length > 0;
    },
  } satisfies Probe & { flush(): void };
}
