import { assertDefined } from "../../kernel/assert.ts";
import { jitterFactor } from "../../kernel/distributions.ts";
import type { Random } from "../../kernel/random.ts";
import type { Duration } from "../../kernel/time.ts";
import { maxValueSize, type WorkloadItem } from "../../scenario/workload/settings.ts";
import { meanOf } from "../../scenario/workload/volume.ts";
import { draw } from "../draw.ts";
import type { Machine } from "../machine.ts";
import { filledValue } from "./filled-value.ts";
import type { Publishers, Workload } from "./publishers.ts";
import type { SequenceNumbers } from "./sequence-numbers.ts";

type Custom = Extract<WorkloadItem, { infos: unknown }>;

/** One series of updates: those of a node, or those whose publishers are drawn. */
interface Source {
  readonly stream: Random;
  /** The node whose timers the series uses. */
  readonly owner: number;
  /** Called when the first update is due, `begin` into the run. */
  start(first: () => void, begin: Duration): void;
  /** Calls `publish` with each publisher of the next update. */
  choose(publish: (node: number) => void): void;
}

/** Publishes the infos of a scenario's workload. */
export function publishing(
  item: Custom,
  random: Random,
  publishers: Publishers & { machine(id: number): Machine },
  numbers: SequenceNumbers,
): Workload {
  const { scheduler } = publishers;
  /** Pending publications of nodes that have not started yet. */
  const waiting = new Map<number, (() => void)[]>();
  const whenStarted = (node: number, atOnce: () => void, later = atOnce) => {
    if (publishers.hasStarted(node)) atOnce();
    else waiting.getOrInsert(node, []).push(later);
  };
  const fixedSource = (node: number): Source => ({
    stream: random.fork(`node ${node}`),
    owner: node,
    start: (first, begin) => whenStarted(node, first, () => scheduler.schedule(begin, first, node)),
    choose: (publish) => publish(node),
  });
  const randomSource = (count: number): Source => {
    const candidates = item.from.map((id) => publishers.machine(id));
    let updates = 0;
    // Any node's timer fires after the faults of the same moment, so a node that crashes then is not drawn.
    const owner = 1;
    return {
      stream: random.fork("any node"),
      owner,
      start: (first) => scheduler.schedule(0, first, owner),
      choose(publish) {
        for (const node of drawPublishers(candidates, count, random.fork(`update ${++updates}`)))
          whenStarted(node, () => publish(node));
      },
    };
  };
  const sources = item.drawn === undefined ? item.from.map(fixedSource) : [randomSource(item.drawn)];
  for (const source of sources) scheduleUpdates(item, source, publishers, numbers);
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

function scheduleUpdates(item: Custom, source: Source, publishers: Publishers, numbers: SequenceNumbers): void {
  const { infos, of, at, every, burst, phase, jitter } = item;
  const { stream, owner } = source;
  const { scheduler } = publishers;
  const interval = every === null ? 0 : meanOf(every);
  const begin = at + (phase === "random" ? Math.floor(stream.uniform() * interval) : 0);
  const sizes = infos.some(({ size }) => typeof size === "object") ? stream.fork("sizes") : stream;
  const intervals = typeof every === "object" ? stream.fork("intervals") : stream;
  let counter = 0;
  for (const [index, subject] of (of ?? [owner]).entries()) {
    const publishAt = (node: number) => {
      const publications = infos.map(({ key: pattern, size, ttl }) => {
        const key = numbers.next(publishers.filledIn(pattern, node).replaceAll("{of}", String(subject)));
        return {
          key,
          data: filledValue(draw(sizes, size, maxValueSize), ++counter, key),
          ttl: Number.isFinite(ttl) ? ttl : 0,
        };
      });
      publishers.publish(node, publications);
    };
    const publish = () => source.choose(publishAt);
    const next = () => {
      publish();
      const { count, spacing } = burst ?? { count: 1, spacing: 0 };
      for (let more = 1; more < count; more++) scheduler.schedule(more * spacing, publish, owner);
      if (every === null) return;
      const drawn = draw(intervals, every, Number.MAX_SAFE_INTEGER);
      const wait = jitter === 0 ? drawn : Math.round(drawn * jitterFactor(stream, jitter));
      scheduler.schedule(Math.max(1, wait), next, owner);
    };
    const share = of === null ? 0 : Math.floor((interval * index) / of.length);
    // One node's publications stay staggered even if they have to wait for its start.
    const first = () => (share === 0 ? next() : scheduler.schedule(share, next, owner));
    scheduler.scheduleAt(begin, () => source.start(first, begin));
  }
}

/**
 * Draws up to `count` of the machines whose processes run or, if none does, of those that are yet to start. `random`
 * serves this draw alone.
 */
export function drawPublishers(candidates: readonly Machine[], count: number, random: Random): number[] {
  const live = candidates.filter(({ life, isRunning }) => life > 0 && isRunning);
  const eligible = new Set(live.length > 0 ? live : candidates.filter(({ life }) => life === 0));
  const drawn: number[] = [];
  // With rejection sampling, two runs in which different nodes are down agree on every draw that hits none of those.
  while (drawn.length < count && eligible.size > 0) {
    const machine = assertDefined(candidates[random.below(candidates.length)]);
    if (eligible.delete(machine)) drawn.push(machine.id);
  }
  return drawn;
}
