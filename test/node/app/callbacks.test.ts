import { EventEmitter } from "node:events";
import { expect, test, vi } from "vitest";
import { Latch } from "../../../src/node/app/latch.ts";
import { Listeners } from "../../../src/node/app/listeners.ts";
import { Rig } from "./rig.ts";

const fail = (error: unknown) => {
  throw error;
};

test.each(["resolve", "reject"] as const)("after %s, a latch's chains end as those of a Promise", async (settle) => {
  const latch = new Latch<number>(() => {});
  const chains = (start: PromiseLike<number>) => {
    const again = () => start;
    const simple = [start.then(), start.then((n) => n + 1), start.then(fail), start.then(null, String)];
    return Promise.allSettled([...simple, start.then(again, again).then((n) => [n])]);
  };
  const early = chains(latch);
  latch[settle](1);
  latch.resolve(2);
  const expected = await chains(settle === "resolve" ? Promise.resolve(1) : Promise.reject(1));
  expect([await early, await chains(latch)]).toEqual([expected, expected]);
});

test("listeners are called and removed as in an EventEmitter", () => {
  const [listeners, emitter] = [new Listeners({ unhandled: fail, awaited() {} }), new EventEmitter()];
  const calls: string[] = [];
  const [a, b, c, unknown] = [..."abcd"].map((name) => () => calls.push(name));
  for (const listener of [a!, b!, a!, c!]) {
    const method = listener === b ? "once" : "on";
    listeners.on("join", listener, method);
    emitter[method]("join", listener);
  }
  for (const listener of [a!, unknown!]) {
    listeners.remove("join", listener);
    emitter.off("join", listener);
  }
  for (const _ of [1, 2]) emitter.emit("join");
  for (const _ of [1, 2]) listeners.emit("join", {} as never);
  expect(calls.join("")).toBe("abcac".repeat(2));
});

test("once silenced, only error listeners run, and what they throw is unhandled", () => {
  const [unhandled, joined] = [vi.fn(), vi.fn()];
  const listeners = new Listeners({ unhandled, awaited() {} });
  listeners.on("join", joined);
  listeners.on("error", fail);
  listeners.silence();
  listeners.emit("join", {} as never);
  listeners.guard(() => fail("text"), true);
  expect(joined).not.toHaveBeenCalled();
  expect(unhandled.mock.calls).toMatchObject([[{ message: 'threw "text"', cause: "text" }, true]]);
});

test("a debounced action runs once for each burst, and no timer runs after the stop", () => {
  const [rig, action] = [new Rig(), vi.fn()];
  const soon = rig.timers.debounced(action);
  for (const _ of [1, 2]) soon() ?? soon() ?? rig.wait(1);
  soon();
  rig.timers.stop();
  rig.timers.after(0, action)();
  rig.timers.after(0, action);
  rig.wait(1);
  expect(action).toHaveBeenCalledTimes(2);
});
