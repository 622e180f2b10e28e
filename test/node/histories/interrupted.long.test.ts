import { expect, test } from "vitest";
import type { App } from "../../../src/node/app/interface.ts";
import fc from "../../property.ts";
import { isRelease } from "../../tier.ts";
import { withOlderRecords } from "../app/older-records.ts";
import { watch } from "../app/watch.ts";
import { unreachedBy } from "./coverage.ts";
import { Model } from "./model.ts";

const histories = fc.record({
  seed: fc.integer({ min: 1, max: 1000 }),
  policy: fc.constantFrom("shipped", "regional"),
  lateStart: fc.integer({ min: 0, max: 30 }),
  keys: fc.constantFrom(10, 40),
  writers: fc.uniqueArray(fc.integer({ min: 1, max: 5 }), { minLength: 1, maxLength: 3 }),
  faults: fc.uniqueArray(
    fc.record({
      node: fc.integer({ min: 1, max: 5 }),
      at: fc.integer({ min: 8, max: 25 }),
      kind: fc.constantFrom("crash", "powerOff", "pause"),
      seconds: fc.constantFrom(1, 8, 20),
    }),
    { selector: ({ node }) => node, minLength: 1, maxLength: 3 },
  ),
});

// A transfer that ends halfway leaves stamps that cover versions whose replacements never came.
function checkHistory({ seed, policy, lateStart, keys, writers, faults }) {
  const groups = [
    { name: "near", nodes: 3, site: "a" },
    { name: "far", nodes: 2, site: "b" },
    { name: "late", nodes: 1, site: "b", startDelay: `${lateStart} s` },
  ];
  const scenario = {
    duration: "4 min",
    cluster: { groups, join: { first: 3 } },
    protocol: { policy },
    network: {
      transport: { compression: "none" },
      sites: { names: ["a", "b"], latency: "20 ms", within: "1 ms" },
      host: { up: "5 Mbit/s" },
      links: [{ between: ["a", "b"], rate: "2 Mbit/s" }],
    },
    faults: faults.map(({ node, at, kind, seconds }) => ({
      at: `${at} s`,
      [kind]: node,
      [kind === "pause" ? "for" : "restart"]: `${seconds} s`,
    })),
  };
  const model = new Model();
  const unstarted = new Set(writers);
  let now = 0;
  const app: App = (node, host) => {
    model.watch(node);
    host.every("10 s", () => (now = host.now()));
    if (!unstarted.delete(node.id)) return;
    for (let at = 5000; at < 20_000; at += 100) {
      const write = { key: `k${Math.floor(keys * host.random())}`, ttl: host.random() < 0.1 ? 0 : null, size: 30_000 };
      host.after(at, () => model.write(node, host.now(), write));
    }
  };
  const { nodes } = watch(scenario, app, seed);
  expect(model.problems([...nodes.values()], now)).toEqual([]);
}

test("nodes agree after faults in the middle of more writes than their links carry", async () => {
  const numRuns = Number(process.env.HISTORIES ?? (isRelease ? 100 : 12));
  await fc.assert(fc.property(histories, checkHistory), { numRuns });
});

// Only about one random history in six needs it.
test("anti-entropy repairs what a writer's pause has interrupted", async () => {
  const faults = [
    { node: 1, at: 13, kind: "pause", seconds: 8 },
    { node: 4, at: 24, kind: "pause", seconds: 1 },
  ];
  const history = { policy: "regional", lateStart: 15, keys: 40, writers: [3, 1, 2], faults };
  expect(await unreachedBy("interrupted", () => [1, 2].map((seed) => checkHistory({ ...history, seed })))).toEqual([]);
});

test.each([1, 2, 3])("nodes that adopt a value at the same time settle on one copy, with seed %i", (seed) => {
  withOlderRecords();
  const faults = [
    { at: "5 s", crash: 5, restart: "1 s" },
    { at: "6100 ms", pause: [1, 2, 3, 4, 5], for: "3 s" },
  ];
  const origins = new Set<number>();
  const unstarted = new Set([5]);
  const app: App = (node, host) => {
    if (unstarted.delete(node.id)) node.addInfo("k", 1);
    host.after("20 s", () => origins.add(node.status().infos.k!.nodeId));
  };
  watch({ duration: "30 s", cluster: { nodes: 5, start: { within: "10 ms" } }, faults }, app, seed);
  expect(origins.size).toBe(1);
});
