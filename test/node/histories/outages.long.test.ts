import { expect, test } from "vitest";
import fc from "../../property.ts";
import { isRelease } from "../../tier.ts";
import { watch } from "../app/watch.ts";
import { unreachedBy } from "./coverage.ts";
import { outageHistories, problemsInOutages } from "./outages.ts";

test("nobody fails while a path exists, the dead go in time, and a shallow tree remains", {
  timeout: 3_600_000,
}, async () => {
  const property = fc.property(outageHistories, async (history) => {
    expect(await problemsInOutages(history)).toEqual([]);
  });
  const numRuns = Number(process.env.HISTORIES ?? (isRelease ? 400 : 30));
  expect(await unreachedBy("outages", () => fc.assert(property, { numRuns }))).toEqual([]);
});

test("two roots that the members follow in turn settle on one", async () => {
  const steps = [
    { outage: "oneBridge", choice: 3424, rest: 1 },
    { outage: "parentAndChildLost", choice: 0, rest: 1 },
  ];
  const cluster = { nodes: 22, seed: 998, policy: "shipped", latency: "60 ms", incomingSlack: 16 };
  expect(await problemsInOutages({ ...cluster, steps })).toEqual([]);
});

test("a root that pauses just before it would drop a lost zone delays nobody else", async () => {
  const steps = [
    { outage: "twoZones", choice: 3168, rest: 15 },
    { outage: "zoneLost", choice: 3234, rest: 15 },
    { outage: "pause", choice: 1781, rest: 1 },
  ];
  const cluster = { nodes: 9, seed: 282, policy: "shipped", latency: "1 ms", incomingSlack: 16 };
  expect(await problemsInOutages({ ...cluster, steps })).toEqual([]);
});

test.each([
  [{ nodes: 8, seed: 1, latency: "60 ms" }, 4, { outage: "twoZones", choice: 0 }],
  [{ nodes: 16, seed: 72, latency: "1 ms" }, 0, { outage: "oneBridge", choice: 895 }],
])("members that have answered a roll call gain a dead one no time: %j", async (cluster, choice, cut) => {
  const steps = [
    { outage: "parentAndChildLost", choice, rest: 6 },
    { ...cut, rest: 1 },
  ];
  expect(
    await problemsInOutages({ ...cluster, policy: "shipped", hasLocality: false, incomingSlack: 16, steps }),
  ).toEqual([]);
});

test("a brief outage and a bridged partition together do not keep a lost zone for too long", async () => {
  const steps = [
    { outage: "zoneLost", choice: 78, rest: 1 },
    { outage: "linkDown", choice: 0, rest: 1 },
    { outage: "oneBridge", choice: 369, rest: 1 },
  ];
  const cluster = { nodes: 8, policy: "shipped", latency: "1 ms", hasLocality: false, incomingSlack: 16 };
  for (let seed = 1; seed <= 10; seed++)
    expect(await problemsInOutages({ ...cluster, seed, steps }), `seed ${seed}`).toEqual([]);
});

// Undisturbed, all drop the zone after 19 s. The manual allows 24 s, and the paused node up to 12 s after it resumes.
test.each([
  { pause: "2.5 s", max: 27 },
  { pause: "5.9 s", max: 36 },
])("a node that pauses for $pause drops a lost zone within $max s", ({ pause, max }) => {
  const scenario = {
    duration: "60 s",
    cluster: { nodes: 9, join: { first: 9 } },
    faults: [
      { at: "20 s", powerOff: [1, 4, 7] },
      { at: "38 s", pause: 2, for: pause },
    ],
  };
  for (const seed of [1, 2, 3]) {
    const { leaves } = watch(scenario, () => {}, seed);
    expect(leaves.map(({ member }) => member).sort()).toEqual([1, 4, 7].flatMap((id) => Array(6).fill(id)));
    const late = leaves.filter(({ second }) => second > 20 + 24);
    expect(late.filter(({ node }) => node !== 2)).toEqual([]);
    expect(Math.max(...leaves.map(({ second }) => second)) - 20).toBeLessThan(max);
  }
});
