import { describe, expect, test } from "vitest";
import type { GossipOptions } from "../../src/gossip/releases/options.ts";
import { encodeValue } from "../../src/gossip/wire/checksum.ts";
import { info, madeAt, quiet, second, TestNode } from "./support.ts";

describe("K6: the callbacks of the node itself", () => {
  test("a key that contains `system-db` is fatal, but the key itself is not", () => {
    const node = new TestNode();
    expect(node.gossip.addInfo("system-db", new Uint8Array(9), 0)).toBe(true);
    node.environment.settle();
    node.gossip.addInfo("my-system-db", new Uint8Array(), 0);
    expect(() => node.environment.settle()).toThrow("the key my-system-db contains system-db (K6)");
  });

  test("run in the order system-db, node, store, then all others", () => {
    const node = new TestNode();
    // One key for all three patterns (K1: none is anchored): the first of the callbacks ends the matter.
    node.gossip.addInfo("node:1 store:1 system-db", encodeValue("x", new Uint8Array()), 0);
    expect(() => node.environment.settle()).toThrow("K6");
  });
});

describe("K4: callbacks that take time", () => {
  const listen = (workers: GossipOptions["callbackWorkers"]) => {
    const node = new TestNode({ options: { ...quiet, callbackWorkers: workers } });
    const calls: string[] = [];
    const call = (key: string) => calls.push(`${key} at ${(node.environment.time - 1000) / second} s`);
    for (const [prefix, seconds] of Object.entries({ slow: 2, quick: 0, own: 1 }))
      node.gossip.registerCallback({ prefix }, call, { duration: () => seconds * second });
    for (const key of ["slow:1", "quick:1", "slow:2", "own:1", "quick:2", "own:2"]) {
      node.gossip.addInfo(key, new Uint8Array(), 0);
    }
    node.environment.settle();
    for (let tenths = 0; tenths < 80; tenths++) node.environment.advance(second / 10);
    return calls;
  };

  test("delay all others if there is one worker", () => {
    expect(listen("one")).toEqual([
      "slow:1 at 0 s",
      "quick:1 at 2 s",
      "slow:2 at 2 s",
      "own:1 at 4 s",
      "quick:2 at 5 s",
      "own:2 at 5 s",
    ]);
  });

  test("delay only calls of the same registration if each has a worker", () => {
    expect(listen("per-registration").sort()).toEqual([
      "own:1 at 0 s",
      "own:2 at 1 s",
      "quick:1 at 0 s",
      "quick:2 at 0 s",
      "slow:1 at 0 s",
      "slow:2 at 2 s",
    ]);
  });

  test("delay calls for infos that arrive meanwhile", () => {
    const node = new TestNode();
    const calls: string[] = [];
    node.gossip.registerCallback({ prefix: "slow" }, (key) => calls.push(key), { duration: () => 2 * second });
    node.publish("slow:1", new Uint8Array());
    node.environment.advance(second);
    node.publish("slow:2", new Uint8Array());
    expect(calls).toEqual(["slow:1"]);
    node.environment.advance(second);
    expect(calls).toEqual(["slow:1", "slow:2"]);
  });

  test("stay in order, however many are waiting", () => {
    const node = new TestNode();
    const called: number[] = [];
    const duration = () => second;
    node.gossip.registerCallback({ prefix: "k" }, (key) => called.push(Number(key.slice(2))), { duration });
    const count = 200;
    for (let id = 0; id < count; id++) {
      node.publish(`k:${id}`, new Uint8Array());
      if (id % 3 === 0) node.environment.advance(second);
    }
    for (let more = 0; more < count; more++) node.environment.advance(second);
    expect(called).toEqual(Array.from({ length: count }, (_, id) => id));
  });
});

describe("B.15: map iteration order in the original is random here", () => {
  const order = (uniform: number, delta: string[]): string[] => {
    const node = new TestNode();
    node.environment.uniformNumber = uniform;
    const heard: string[] = [];
    node.gossip.registerCallback(".*", (key) => heard.push(key));
    const infos = delta.map((key) => info({ key, nodeId: 2, value: madeAt(key, "", 5) }));
    node.gossip.store.combineList(infos, 2);
    node.environment.settle();
    return heard;
  };

  test("S5: the infos of a delta", () => {
    expect(order(0, ["a", "b", "c"])).toEqual(["b", "c", "a"]);
    expect(order(0.99, ["a", "b", "c"])).toEqual(["a", "b", "c"]);
  });

  test("K2: the calls at registration", () => {
    const node = new TestNode();
    for (const key of ["a", "b", "c"]) node.gossip.addInfo(key, new Uint8Array(), 0);
    node.environment.settle();
    const calls = (uniform: number) => {
      node.environment.uniformNumber = uniform;
      const heard: string[] = [];
      node.gossip.registerCallback(".*", (key) => heard.push(key))();
      node.environment.settle();
      return heard;
    };
    expect(calls(0)).toEqual(["b", "c", "a"]);
    expect(calls(0.99)).toEqual(["a", "b", "c"]);
  });
});
