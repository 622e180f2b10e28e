import { assertDefined } from "../kernel/assert.ts";
import type { Probe } from "../simulation/trace.ts";
import type { TracedInfo } from "../simulation/traced.ts";
import { NumberLog } from "./number-log.ts";

const batchSize = 8192;

/**
 * Passes stored infos on in batches, so that the tables of the probes stay in the cache. The probes get only `stored`,
 * `nodeUp`, `nodeDown`, `fault` and `ended`, in their original order.
 */
export function batched(probes: readonly Pick<Probe, "stored" | "nodeUp" | "nodeDown" | "fault" | "ended">[]) {
  const times = new NumberLog();
  const nodes: number[] = [];
  const infos: TracedInfo[] = [];
  const flush = () => {
    for (const probe of probes) {
      for (let at = 0; at < times.length; at++)
        probe.stored?.(times.at(at), assertDefined(nodes[at]), assertDefined(infos[at]));
    }
    times.length = 0;
  };
  return {
    stored(time, node, info) {
      nodes[times.length] = node;
      infos[times.length] = info;
      times.push(time);
      if (times.length === batchSize) flush();
    },
    nodeUp(...event) {
      flush();
      for (const probe of probes) probe.nodeUp?.(...event);
    },
    nodeDown(...event) {
      flush();
      for (const probe of probes) probe.nodeDown?.(...event);
    },
    fault(...event) {
      flush();
      for (const probe of probes) probe.fault?.(...event);
    },
    ended(time) {
      flush();
      for (const probe of probes) probe.ended?.(time);
    },
  } satisfies Probe;
}
