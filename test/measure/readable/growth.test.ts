import { expect, test } from "vitest";
import { Random } from "../../../src/kernel/random.ts";
import { sum } from "../../../src/kernel/sum.ts";
import { growthByKind, KeyHistory } from "../../../src/measure/readable/growth.ts";

const s = 1e9;
const end = 60;

/** Times in seconds. `life`: it is deleted after that time. */
function key(at: number, { node = 1, ttl = Infinity, life = Infinity, renewed = at } = {}): KeyHistory {
  const history = new KeyHistory(at * s, node);
  history.written(renewed * s, (renewed + ttl) * s);
  if (at + life <= end) history.deleted((at + life) * s);
  history.readers = Number(history.endsAt > end * s);
  return history;
}
const times = (from = 1, to = end, step = 1) =>
  Array.from({ length: Math.floor((to - from) / step) + 1 }, (_, at) => from + at * step);
const keysAt = (all: number[], options = (_: number) => ({})) => all.map((at) => key(at, options(at)));
const growth = (keys: KeyHistory[]) => growthByKind([keys], end * s)[0];

/** The growth of keys that are created at these times, and each form a kind of their own. */
function growthOfEach(all: number[]): number[] {
  const kinds = all.map((at) => [key(at)]);
  return growthByKind(kinds, end * s);
}

test.each([
  ["a key each second", 60, keysAt(times())],
  ["a key every 15 s", 4, keysAt(times(0, end, 15))],
  ["a leak that begins halfway", 60, keysAt([1, ...times(31)])],
  ["keys with a ttl that are all renewed", 60, keysAt(times(), () => ({ ttl: 10, renewed: end }))],
  ["every fifth key is never deleted", 12, keysAt(times(), (at) => (at % 5 ? { life: 10 } : {}))],
  ["a leak beside a fixed key", 60, [key(0, { renewed: end }), ...keysAt(times())]],
  ["a short ttl", 0, keysAt(times(), () => ({ ttl: 5 }))],
  ["a ttl that outlasts the run", 0, keysAt(times(), () => ({ ttl: 100 }))],
  ["a queue that has only just filled", 0, keysAt(times(), () => ({ life: 55 }))],
  ["a purge every 21 s", 0, keysAt(times(), (at) => ({ life: 21 - (at % 21) }))],
  ["a step near the end", 0, keysAt([1, ...times(58, 60, 0.1)])],
  ["a fill that has stopped", 0, keysAt(times(1, 57))],
  ["a fill that tails off", 0, keysAt([...times(1, 40), 45, 50, 55, 60])],
  ["nodes that join one by one", 0, keysAt(times(), (node) => ({ node }))],
])("%s: %i keys per minute", (_, rate, keys) => {
  expect(growth(keys)).toBe(rate);
});

test("keys that each form a kind of their own grow together, unless they are few", () => {
  const total = (all: number[]) => sum(growthOfEach(all));
  expect([total(times()), total(times(0, end, 10))]).toEqual([60, 0]);
});

test("stores that fluctuate at random do not grow, and random leaks do", () => {
  const random = new Random("stores");
  const exponential = (mean: number) => -mean * Math.log(1 - random.uniform());
  const arrivals = () =>
    times()
      .map(() => end * random.uniform())
      .sort((a, b) => a - b);
  const fromPool = (size: number) => {
    const pool = new Map<number, KeyHistory>();
    for (const at of arrivals()) {
      const drawn = Math.floor(size * random.uniform());
      if (pool.has(drawn)) pool.get(drawn).written(at * s, Infinity);
      else pool.set(drawn, key(at));
    }
    return [...pool.values()];
  };
  const growing = (store: () => KeyHistory[]) => times(1, 300).filter(() => growth(store()) > 0).length / 300;
  for (const mean of [2, 5, 15])
    expect(growing(() => keysAt(arrivals(), () => ({ life: exponential(mean) })))).toBeLessThan(0.02);
  for (const size of [10, 30]) expect(growing(() => fromPool(size))).toBeLessThan(0.02);
  expect(growing(() => keysAt(arrivals()))).toBeGreaterThan(0.95);
});

test.each([11, 15.2, 30])("two keys a second are 120 a minute, in a run of %d s that begins with a warm-up", (end) => {
  const keys = [];
  for (let at = 5; at <= end; at += 0.5)
    keys.push(Object.assign(new KeyHistory(at * 1e9, 1), { readers: at < end ? 1 : 0.05 }));
  expect(growthByKind([keys], end * 1e9)).toEqual([120]);
});

test("ten short-lived kinds are pooled, but nine are not", () => {
  const rates = (from: number) => growthOfEach(times(from, end, 6));
  expect([rates(6), rates(12)]).toEqual([Array(10).fill(1), Array(9).fill(0)]);
});

test.each([
  ["the newest keys are still on their way", (at: number) => (at > 55 ? 0.25 : 1), 60],
  ["most keys reach only half of the nodes", (at: number) => (at % 5 ? 0.5 : 1), 30],
])("growth is that of the typical key's readers where %s", (_, readersAt, rate) => {
  expect(growth(times().map((at) => Object.assign(key(at), { readers: readersAt(at) })))).toBe(rate);
});
