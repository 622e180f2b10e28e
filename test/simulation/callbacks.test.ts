import { describe, expect, test } from "vitest";
import { measuredRun, run } from "../running.ts";
import { millisecond, Recorder, scenario, second } from "./support.ts";

/** Node 1 publishes ten infos a second for 10 s, for which every node has a callback. */
const parts = {
  nodes: 3,
  duration: "20 s",
  workload: ["{ key: sentinel, from: 1, size: 9 B }", '{ key: "load:{node}", from: 1, every: 100 ms, size: 9 B }'],
};

const measured = (host: string, protocol = "", faults: string[] = []) =>
  measuredRun(scenario({ ...parts, host, protocol, faults })).measurements;

describe("host.callbacks", () => {
  test("do not change messages if each has its own worker", () => {
    const [without, slow] = ["", '{ keys: "load:*", duration: 1 s }'].map((callback) => {
      const recorder = new Recorder();
      const protocol = "callbackWorkers: per-registration";
      const world = scenario({ ...parts, host: `{ callbacks: [${callback}] }`, protocol });
      run(world, { seed: 1, probes: [recorder] });
      return recorder.sent.map(({ time, node }) => `${time} ${node}`);
    });
    expect(slow).toEqual(without);
  });

  test("wait ever longer if they take longer than the interval between infos", () => {
    const host = '{ callbacks: [{ keys: "load:*", duration: 150 ms }] }';
    const { wait, length } = measured(host, "callbackWorkers: per-registration").callbackQueues;
    // 200 infos take 30 s; after 20 s the one that was published at 13.3 s has its turn.
    expect((wait.max ?? 0) / second).toBeCloseTo(6.6, 0);
    expect(length.max).toBeGreaterThan(60);
    expect(length.max).toBeLessThan(70);
  });

  test("delay relaying if they share one worker, and only each other otherwise", { tags: "slow" }, () => {
    const host = '{ callbacks: [{ keys: "load:*", duration: 150 ms }] }';
    const [one, own] = ["one", "per-registration"].map(
      (workers) => measured(host, `callbackWorkers: ${workers}`).dissemination.t100.max ?? Number.POSITIVE_INFINITY,
    );
    expect(own).toBeLessThan(10 * millisecond);
    expect(one).toBeGreaterThan(100 * millisecond);
  });

  test("take a different time for infos that arrive late", { tags: "slow" }, () => {
    const late = '{ callbacks: [{ keys: "load:*", duration: 1 ms, late: { after: 2 s, duration: 300 ms } }] }';
    expect(measured(late).callbackQueues.wait.max).toBeLessThan(millisecond);
    // What was published before 3 s is late when the pause ends, and what follows has to wait for it until it is late too.
    const { wait } = measured(late, "", ["{ pause: 3, at: 1 s, for: 4 s }"]).callbackQueues;
    expect((wait.max ?? 0) / second).toBeGreaterThan(2);
  });

  test("are slower on a slow node", { tags: "slow" }, () => {
    const host = '{ callbacks: [{ keys: "load:*", duration: 50 ms }] }';
    expect(measured(host).callbackQueues.wait.max).toBeLessThan(millisecond);
    const { wait } = measured(host, "", ["{ slow: { node: 2, factor: x4 }, at: 5 s, for: 5 s }"]).callbackQueues;
    expect((wait.max ?? 0) / second).toBeGreaterThan(2);
  });

  test("for keys that no node publishes are a mistake", () => {
    expect(() => scenario({ ...parts, host: '{ callbacks: [{ keys: "laod:*", duration: 1 ms }] }' })).toThrow(
      'host.callbacks.0.keys: no key of this scenario fits "laod:*"; did you mean "load:*"?',
    );
  });
});
