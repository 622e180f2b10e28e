import type { WorkloadItem } from "../../scenario/workload/settings.ts";
import { filledValue } from "./filled-value.ts";
import type { Publication, Publishers, Workload } from "./publishers.ts";
import type { SequenceNumbers } from "./sequence-numbers.ts";

/**
 * Publishes the infos of a recording at their times; those of one node at one moment together. What a node should have
 * published before its first start it publishes then: the last value of each key.
 */
export function replay(
  { replay: infos }: Extract<WorkloadItem, { replay: unknown }>,
  publishers: Publishers,
  numbers: SequenceNumbers,
): Workload {
  const { scheduler } = publishers;
  const waiting = new Map<number, Map<string, Publication>>();
  let counter = 0;
  let due = 0;

  const publish = (node: number, publications: readonly Publication[]) => {
    if (publishers.hasStarted(node)) return publishers.publish(node, publications);
    const later = waiting.getOrInsert(node, new Map());
    for (const publication of publications) later.set(publication.key, publication);
  };

  const publishDue = () => {
    const at = infos[due]?.at;
    const together = new Map<number, Publication[]>();
    for (let info = infos[due]; info !== undefined && info.at === at; info = infos[++due]) {
      const { node, key: pattern, size, ttl } = info;
      const key = numbers.next(publishers.filledIn(pattern, node));
      const data = filledValue(size, ++counter, key);
      together.getOrInsert(node, []).push({ key, data, ttl: Number.isFinite(ttl) ? ttl : 0 });
    }
    for (const [node, publications] of together) publish(node, publications);
    scheduleNext();
  };
  const scheduleNext = () => {
    const next = infos[due];
    if (next !== undefined) scheduler.scheduleAt(next.at, publishDue);
  };

  scheduleNext();
  return {
    nodeStarted(node) {
      const later = waiting.get(node);
      if (later === undefined) return;
      waiting.delete(node);
      publishers.publish(node, [...later.values()]);
    },
    nodeConnected() {},
    nodeStopping() {},
  };
}
