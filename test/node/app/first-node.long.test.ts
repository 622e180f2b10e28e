import { describe, expect, test } from "vitest";
import { defineScenario, metricOf, simulate } from "../../../src/index.ts";
import type { App } from "../../../src/node/app/interface.ts";
import fc from "../../property.ts";
import { isRelease } from "../../tier.ts";
import { watch } from "./watch.ts";

/** Node 2 sets a limit of 500 at 10 s, and each later process sets a default if it finds none. */
function limitsAfter(scenario: object, seed = 1): unknown[] {
  let epoch = 0;
  const app: App = (node, host) => {
    epoch ||= host.now();
    if (host.now() - epoch > 10_000)
      node.ready().then(
        () => node.getInfo("limit") ?? node.addInfo("limit", 10),
        () => {},
      );
    else if (node.id === 2) host.after("10 s", () => node.addInfo("limit", 500));
  };
  return [...watch(scenario, app, seed).nodes.values()].map((node) => node.getInfo("limit"));
}

function readyTimes(scenario: object): number[] {
  const times: number[] = [];
  let epoch = 0;
  watch({ duration: "30 s", ...scenario }, (node, host) => {
    epoch ||= host.now();
    node.ready().then(() => (times[node.id - 1] = Math.floor((host.now() - epoch) / 1000)));
  });
  return times;
}

test.each([
  ["no join list", { cluster: { nodes: 3 } }, [4, 4, 4]],
  ["only itself to join", { cluster: { nodes: 3, start: { dialSelf: true } } }, [4, 4, 4]],
  ["a chain of callers", { cluster: { nodes: 3, join: "line" } }, [4, 4, 4]],
  ["a longer timeout", { cluster: { nodes: 2 }, workload: [{ appKeys: ["*"], failureTimeout: "1 min" }] }, [20, 20]],
  ["no other node", { cluster: { nodes: 1 } }, [4]],
])("at a first start with %s, all wait for a third of the failure timeout", (_, scenario, seconds) => {
  expect(readyTimes(scenario)).toEqual(seconds);
});

test("a node with somebody to dial does not wait", () => {
  expect(readyTimes({ cluster: { nodes: 3, join: { first: 3 } } })[0]).toBe(0);
});

test("callers that a waiting first node forwards stay where they are", () => {
  const { nodes } = watch({ duration: "5 s", cluster: { nodes: 40 } });
  const links = [...nodes.values()].map((node) => node.status().client.connStatus.length);
  expect([links.sort(), nodes.get(40)!.members().length]).toEqual([[0, ...Array(39).fill(1)], 40]);
});

test("in a fixed overlay, the first node waits only after a restart", () => {
  const cluster = { nodes: 3, overlay: "line" };
  expect(readyTimes({ cluster })).toEqual([0, 0, 0]);
  const faults = [{ at: "20 s", crash: 1, restart: "300 ms" }];
  expect(limitsAfter({ duration: "1 min", cluster, faults })).toEqual([500, 500, 500]);
});

test("a pause is no part of the wait", () => {
  const faults = [
    { at: "20 s", crash: 1, restart: "1 ms" },
    { at: "20.002 s", pause: 1, for: "5 s" },
  ];
  expect(limitsAfter({ duration: "1 min", cluster: { nodes: 3 }, faults })).toEqual([500, 500, 500]);
});

test.each([1, 2, 3])("a quick rolling restart through the first node keeps the values, with seed %i", (seed) => {
  const faults = [1, 2, 3].map((id) => ({ at: `${18.5 + 1.5 * id} s`, stop: id, restart: "300 ms" }));
  expect(limitsAfter({ duration: "1 min", cluster: { nodes: 3 }, faults }, seed)).toEqual([500, 500, 500]);
});

test("nodes that all restart at once form one cluster again", () => {
  const faults = [{ at: "20 s", crash: [1, 2, 3], restart: "1 s" }];
  expect(limitsAfter({ duration: "1 min", cluster: { nodes: 3 }, faults })).toEqual([10, 10, 10]);
});

const restarts = fc.noBias(
  fc.record({
    seed: fc.integer({ min: 1, max: 1000 }),
    nodes: fc.integer({ min: 3, max: 12 }),
    join: fc.constantFrom("first", "first", "line"),
    policy: fc.constantFrom("shipped", "shipped", "regional"),
    latency: fc.constantFrom("1 ms", "40 ms", "100 ms"),
    incomingSlack: fc.constantFrom(4, 0),
    // After its first restart, the first node is no longer the root.
    outages: fc.array(
      fc.record({
        kind: fc.constantFrom("stop", "crash", "powerOff"),
        downFor: fc.oneof(
          fc.integer({ min: 1, max: 3000 }),
          fc.nat(30_000).map((ms) => ms + 1),
          fc.constant(900_000),
        ),
        /** A node that restarts with it. */
        companion: fc.option(fc.nat(), { freq: 2 }),
      }),
      { minLength: 1, maxLength: 3 },
    ),
  }),
);

test("a first node is found before it is ready, however it ended and however long it was down", async () => {
  const property = fc.property(restarts, ({ seed, nodes, join, latency, outages, ...protocol }) => {
    let at = 20_000;
    const faults = outages.map(({ kind, downFor, companion }) => {
      const ids = companion === null ? [1] : [1, 2 + (companion % (nodes - 1))];
      const fault = { at: `${at} ms`, [kind]: ids, restart: `${downFor} ms` };
      at += downFor + 40_300;
      return fault;
    });
    const scenario = {
      duration: `${at} ms`,
      cluster: { nodes, join },
      network: { sites: { latency } },
      protocol,
      faults,
    };
    expect(limitsAfter(scenario, seed)).toEqual(Array(nodes).fill(500));
  });
  await fc.assert(property, { numRuns: Number(process.env.HISTORIES ?? (isRelease ? 200 : 10)) });
});

describe("an automatic warm-up", () => {
  const scenarioWith = (more: object) =>
    defineScenario({
      version: 2,
      protocol: "gossipsim",
      nodes: 6,
      network: { latency: "5 ms" },
      workload: [{ key: "k", from: 3, size: "10 B" }],
      ...more,
    } as never);

  test.each([
    {},
    { protocol: { preset: "gossipsim", failureTimeout: "1 min" } },
    { nodes: undefined, cluster: { nodes: 6, overlay: "ring" } },
  ])("outlasts the wait: %j", (more) => {
    const run = simulate(scenarioWith(more));
    expect(metricOf(run, "dissemination.delivered")).toBe(1);
    expect(metricOf(run, "dissemination.t100.max")).toBeLessThan(0.1e9);
  });

  test("leaves room in a short duration", () => {
    expect(metricOf(simulate(scenarioWith({ duration: "5 s" })), "dissemination.delivered")).toBe(1);
  });
});
