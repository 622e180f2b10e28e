import { expect, test } from "vitest";
import { CallbackQueue } from "../../src/gossip/callback-queue.ts";
import type { Observer } from "../../src/gossip/environment.ts";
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
  for (const time of seconds) {
    environment.advance(time * second - environment.time);
    queue.add(info({ key: "a" }), [{ called: () => 2 * second }]);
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
