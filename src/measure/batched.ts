import type { Info } from "../gossip/info.ts";
import { present } from "../kernel/assert.ts";
import type { Probe } from "../simulation/trace.ts";
import { NumberLog } from "./number-log.ts";

const batchSize = 8192;

/**
 * Passes stored infos on in batches, to probes that want no other events than these four. They see the same events in the same order, and are up to date
 * after each of the other three and when a fault begins or ends. Between two single infos, the simulation would push their tables out of the cache.
 */
export function batched(probes: readonly Pick<Probe, "stored" | "nodeUp" | "nodeDown" | "ended">[]) {
  const times = new NumberLog();
  const nodes: number[] = [];
  const infos: Info[] = [];
  const flush = () => {
    for (const probe of probes) {
      for (let at = 0; at < times.length; at++) probe.stored?.(times.at(at), present(nodes[at]), present(infos[at]));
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
    fault: flush,
    ended(time) {
      flush();
      for (const probe of probes) probe.ended?.(time);
    },
  } satisfies Probe;
}
