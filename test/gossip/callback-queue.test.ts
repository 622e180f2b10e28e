import { expect, test } from "vitest";
import type { Observer } from "../../src/gossip/environment.ts";
import { CallbackQueue, InfoReader } from "../../src/gossip/store/callback-queue.ts";
import { FakeEnvironment, info, second } from "./support.ts";

/** Adds infos, each with a call of two seconds, at these seconds. */
function waiting(seconds: readonly number[], isObserved: boolean): number[] {
  const environment = new FakeEnvironment();
  const found: number[] = [];
  const observer = {
    callbacksWait: (count: number) => found.push(count),
    calledBack() {},
    callbackStarted() {},
  } as Partial<Observer> as Observer;
  const queue = new CallbackQueue(environment, isObserved ? observer : null);
  const duration = () => 2 * second;
  const reader = new InfoReader(() => {}, duration);
  for (const time of seconds) {
    environment.advance(time * second - environment.time);
    queue.add(info({ key: "a" }), [reader]);
    queue.wake();
    environment.settle();
  }
  return found;
}

test("reports how many infos wait, but not for one that is called back at once", () => {
  expect(waiting([1, 10, 20], true)).toEqual([]);
  expect(waiting([1, 2, 2.5, 10], true)).toEqual([1, 2]);
  expect(waiting([1, 2, 2.5, 10], false)).toEqual([]);
});

test("K4: a sleeper is woken twice for a row of infos, and all calls are counted", () => {
  const counts: number[] = [];
  const observer = { calledBack: (count: number) => counts.push(count) } as Partial<Observer> as Observer;
  const environment = new FakeEnvironment();
  const queue = new CallbackQueue(environment, observer);
  const woken: string[] = [];
  const [both, third] = [["a", "b"], ["c"]].map((names) => names.map((name) => ({ wake: () => woken.push(name) })));
  for (const sleepers of [both, both, both, third, both]) queue.addUnread(sleepers!);
  queue.wake();
  environment.settle();
  expect([woken.join(""), counts]).toEqual(["ababcab", [9]]);
  queue.wake();
  expect(environment.ready).toEqual([]);
});
