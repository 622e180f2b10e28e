import { assertDefined } from "../kernel/assert.ts";
import type { Probe } from "../simulation/trace.ts";
import type { TracedInfo } from "../simulation/traced.ts";
import { NumberLog } from "./stats/number-log.ts";
import type { LifeEvents } from "./world/liveness.ts";

const batchSize = 8192;

/** The events that are passed on at once, after the infos stored before them. */
type Unbatched = "wrote" | "ephemeralChanged" | keyof LifeEvents | "fault";

type BatchedProbe = Pick<Probe, "stored" | Unbatched | "ended" | "isWaiting">;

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
  const passOn =
    <Name extends Unbatched>(name: Name) =>
    (...event: Parameters<Required<Probe>[Name]>): void => {
      flush();
      for (const probe of probes) (probe[name] as ((...all: typeof event) => void) | undefined)?.(...event);
    };
  return {
    flush,
    stored(time, node, info) {
      nodes[times.length] = node;
      infos[times.length] = info;
      times.push(time);
      if (times.length === batchSize) flush();
    },
    wrote: passOn("wrote"),
    ephemeralChanged: passOn("ephemeralChanged"),
    nodeUp: passOn("nodeUp"),
    nodeDown: passOn("nodeDown"),
    suspended: passOn("suspended"),
    resumed: passOn("resumed"),
    fault: passOn("fault"),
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
