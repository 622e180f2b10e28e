import { jitterFactor } from "../../kernel/distributions.ts";
import type { Random } from "../../kernel/random.ts";
import { maxValueSize, type WorkloadItem } from "../../scenario/workload/settings.ts";
import { meanOf } from "../../scenario/workload/volume.ts";
import { draw } from "../draw.ts";
import { filledValue } from "./filled-value.ts";
import type { Publishers, Workload } from "./publishers.ts";
import type { SequenceNumbers } from "./sequence-numbers.ts";

type Custom = Extract<WorkloadItem, { infos: unknown }>;

/** Publishes the infos of a scenario's workload. */
export function publishing(item: Custom, random: Random, publishers: Publishers, numbers: SequenceNumbers): Workload {
  const { infos, from, of, at, every, burst, phase, jitter } = item;
  const interval = every === null ? 0 : meanOf(every);
  const drawsSizes = infos.some(({ size }) => typeof size === "object");
  const { scheduler } = publishers;
  /** Pending publications of nodes that have not started yet. */
  const waiting = new Map<number, (() => void)[]>();
  for (const node of from) {
    const stream = random.fork(`node ${node}`);
    const begin = at + (phase === "random" ? Math.floor(stream.uniform() * interval) : 0);
    const forkFor = (isDrawn: boolean, name: string) => (isDrawn ? stream.fork(name) : stream);
    const sizes = forkFor(drawsSizes, "sizes");
    const intervals = forkFor(typeof every === "object", "intervals");
    const own = infos.map((info) => ({ ...info, key: publishers.filledIn(info.key, node) }));
    let counter = 0;
    for (const [index, subject] of (of ?? [node]).entries()) {
      const publish = () => {
        const publications = own.map(({ key: pattern, size, ttl }) => {
          const key = numbers.next(pattern.replaceAll("{of}", String(subject)));
          return {
            key,
            data: filledValue(draw(sizes, size, maxValueSize), ++counter, key),
            ttl: Number.isFinite(ttl) ? ttl : 0,
          };
        });
        publishers.publish(node, publications);
      };
      const next = () => {
        publish();
        const { count, spacing } = burst ?? { count: 1, spacing: 0 };
        for (let more = 1; more < count; more++) scheduler.schedule(more * spacing, publish, node);
        if (every === null) return;
        const drawn = draw(intervals, every, Number.MAX_SAFE_INTEGER);
        const wait = jitter === 0 ? drawn : Math.round(drawn * jitterFactor(stream, jitter));
        scheduler.schedule(Math.max(1, wait), next, node);
      };
      const share = of === null ? 0 : Math.floor((interval * index) / of.length);
      // One node's publications stay staggered even if they have to wait for its start.
      const first = () => (share === 0 ? next() : scheduler.schedule(share, next, node));
      scheduler.scheduleAt(begin, () => {
        if (publishers.hasStarted(node)) first();
        else waiting.set(node, [...(waiting.get(node) ?? []), () => scheduler.schedule(begin, first, node)]);
      });
    }
  }
  return {
    nodeStarted(node) {
      const actions = waiting.get(node) ?? [];
      waiting.delete(node);
      for (const action of actions) action();
    },
    nodeConnected() {},
    nodeStopping() {},
  };
}
