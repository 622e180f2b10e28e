import { expect, test } from "vitest";
import { Random } from "../../../src/kernel/random.ts";
import { KnowledgeLog } from "../../../src/measure/recording/knowledge-log.ts";
import { ids, ms, rowsOf, start } from "../rig.ts";

test("each count equals a recount of the unexpired descriptors of live nodes", () => {
  const random = new Random("knowledge");
  const log = new KnowledgeLog(3, 1e6);
  const expiries = new Map<number, number[]>();
  const expected = ids(400).map((time) => {
    const [node, subject, action] = [1 + random.below(3), 1 + random.below(4), random.below(12)];
    if (!expiries.has(node)) {
      expiries.set(node, []);
      log.nodeUp(time, node);
    } else if (action === 0) {
      expiries.delete(node);
      log.nodeDown(time, node);
    } else if (action < 9) {
      const info = { ttlStamp: time + random.below(20), isEmpty: action === 1 };
      expiries.get(node)[subject] = info.isEmpty ? 0 : info.ttlStamp;
      log.stored(time, node, info, subject);
    }
    return ids(3).map((holder) => [...expiries.keys()].filter((peer) => expiries.get(holder)?.[peer] > time).length);
  });
  log.advance(400);
  const rows = rowsOf(log.columns());
  const countAt = (time: number, node: number) => rows.findLast((row) => row[0] <= time && row[1] === node)?.[2] ?? 0;
  expect(ids(400).map((time) => ids(3).map((node) => countAt(time, node)))).toEqual(expected);
});

test("the changes of one moment are one row, and a renewal is none", () => {
  const log = new KnowledgeLog(2, 99);
  start(log, [1, 2]);
  for (const time of [0, 5]) for (const subject of [1, 2]) log.knowsUntil(time, 1, subject, 10 + time);
  log.advance(15);
  expect(rowsOf(log.columns())).toEqual([
    [0, 1, 2],
    [15, 1, 0],
  ]);
});

test.for([
  [[0.1, 0.2, 0.3, 0.4], 0, [0.1, 0.2, 0.3, 0.4]],
  [[0.1, 0.2, 1, 2, 2.5], 1, [0.2, 1, 2.5]],
  [[0, 2, 4, 6, 8], 4, [2, 6, 8]],
])("with room for four, changes at %j ms are kept in steps of %i ms", ([times, step, kept]) => {
  const log = new KnowledgeLog(1, 4);
  log.nodeUp(0, 1);
  for (const [index, time] of times.entries()) log.knowsUntil(time * ms, 1, 1, index % 2 ? 0 : Infinity);
  expect(rowsOf(log.columns())).toEqual(kept.map((time) => [time * ms, 1, 1 - (times.indexOf(time) % 2)]));
  expect(log.step).toBe(step * ms);
});
