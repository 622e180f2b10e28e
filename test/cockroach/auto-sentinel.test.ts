import { expect, test } from "vitest";
import { defineScenario, metricOf, simulate } from "../../src/index.ts";
import { recoveryOf } from "../../src/scenario/cockroach/recovery.ts";
import { record, second } from "../simulation/support.ts";

const status = { key: "status:{node}", from: "all", at: "2 s", every: "5 s", phase: "random", size: "100 B" };
const byHand = { key: "sentinel", from: 1, every: "5 s", ttl: "10 s", size: "16 B" };
const base = {
  name: "choose",
  duration: "20 s",
  cluster: { nodes: 20 },
  network: { sites: { latency: "5 ms" } },
  workload: [status],
};
const scenarioWith = (fields: object) => defineScenario({ ...base, ...fields });

function sentinels(fields: object) {
  const published = record(scenarioWith(fields)).infos.filter(({ info }) => info.key === "sentinel" && info.hops === 0);
  const seconds = (time: number) => (time / second).toFixed(2);
  return published.map(({ time, node, info }) => ({
    node,
    at: seconds(time),
    until: seconds(Number(info.ttlStamp)),
    size: info.value.bytes.length,
  }));
}

test.each(["cockroach-2.1", "cockroach-25.4"])(
  "is published and handed over as in the background traffic of %s",
  (preset) => {
    const fields = {
      protocol: { preset },
      cluster: { nodes: 3, start: { ids: "at-start" } },
      faults: [{ at: "3 s", crash: 1, restart: "14 s" }],
    };
    const automatic = sentinels(fields);
    expect(automatic.map(({ node }) => node).join("")).toMatch(/^1+2+1+$/);
    expect(automatic).toEqual(sentinels({ ...fields, workload: [{ use: preset }] }));
  },
);

test("outlives more nodes than a range has replicas", () => {
  const fields = { protocol: { preset: "25.4" }, cluster: { nodes: 8 }, faults: [{ at: "4 s", crash: "1-6" }] };
  expect([...new Set(sentinels(fields).map(({ node }) => node))]).toEqual([1, 7]);
});

test.each([
  { workload: [byHand] },
  { workload: [{ use: "cockroach-2.1" }] },
  { workload: [{ appKeys: ["k"] }] },
  { cluster: { nodes: 4, overlay: "ring" } },
  { protocol: { preset: "memberlist-lan" } },
])("is not added to %j", (fields) => {
  expect(scenarioWith(fields).cluster).not.toHaveProperty("autoSentinel");
});

test.each(["cockroach-2.1", "cockroach-25.4"])(
  "a workload of one's own settles with %s",
  { tags: "slow" },
  (preset) => {
    const scenario = scenarioWith({ protocol: { preset } });
    const [run, reference] = [scenario, scenarioWith({ protocol: { preset }, workload: [status, byHand] })].map((one) =>
      simulate(one),
    );
    expect(scenario.remarks).toEqual([]);
    expect(metricOf(run, "settled.time")).toBeLessThan(5 * second);
    // Stalled clusters send 27 and 8.5 times as much.
    expect(metricOf(run, "bytes.wire")).toBeLessThan(1.25 * metricOf(reference, "bytes.wire"));
  },
);

test("turned off, gives the fingerprint that 0.3.0 recorded", { tags: "slow" }, () => {
  const scenario = scenarioWith({ cluster: { nodes: 20, autoSentinel: false } });
  expect(simulate(scenario).fingerprint).toBe("0bd9409c41bb3755");
});

test("a duration that was long enough to expect convergence without it still is", () => {
  const fields = { duration: "40 s", expect: { invariants: "converge" } };
  const without = recoveryOf(scenarioWith({ ...fields, cluster: { nodes: 4, autoSentinel: false } })).from;
  const within = (duration: string) => recoveryOf(scenarioWith({ ...fields, duration, cluster: { nodes: 4 } })).from;
  expect([within("40 s"), within("60 s")]).toEqual([40 * second, without + 4.5 * second]);
});
