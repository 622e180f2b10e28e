import { describe, expect, test } from "vitest";
import { measure, run } from "../../running.ts";
import { reportOf, scenarioOf } from "../support.ts";

describe("readable keys are what an application finds with getInfo", { tags: "slow" }, () => {
  const registry = `export default (node, host) => {
    const { bug } = host.options;
    let count = 0;
    const register = () => {
      const key = "svc:" + (bug === "one key" ? 0 : bug === "leak" ? 3 * count + node.id : node.id);
      if (count++ > 0 && bug === "delete") node.removeInfo(key);
      else node.addInfo(key, 1, bug === "leak" ? {} : { ttl: bug === "ttl" ? "1 s" : "5 s" });
    };
    register();
    host.every("3 s", register);
    host.every("20 ms", () => {
      let found = 0;
      for (let at = 0; at < 25; at++) if (node.getInfo("svc:" + at) !== undefined) found++;
      host.gauge("found", found);
    });
  };`;
  const during = { at: "4 s", for: "9 s" };

  test.each([
    ...["none", "ttl", "delete", "one key", "leak"].map((bug) => [bug, []]),
    ["none", [{ at: "4 s", crash: 3, restart: "9 s" }]],
    ["none", [{ at: "4 s", crash: 3, restart: "9 s", memory: "kept" }]],
    ["none", [{ ...during, partition: [[1, 2], [3]] }]],
    ["none", [{ at: "0 s", partition: [[1, 2], [3]] }]],
    ["none", [{ ...during, clock: { node: 2, offset: "4 s" } }]],
    ["ttl", [{ ...during, clock: { node: 2, offset: "4 s" } }]],
    ["ttl", [{ at: "0 s", clock: { node: 2, offset: "-1 h" } }]],
  ])("with the bug '%s' and the faults %j", (bug, faults) => {
    const workload = [{ module: "./app.mjs", options: { bug } }];
    const scenario = scenarioOf({ duration: "20 s", cluster: { nodes: 3 }, workload, faults }, { "app.mjs": registry });
    const { probes, measurements } = measure(scenario);
    const counts: number[] = [];
    run(scenario, { seed: 1, probes: [...probes, { gauged: (_time, _node, _name, found) => counts.push(found) }] });
    const [{ pattern, keys, growth }] = measurements().readable;
    expect(keys).toBeCloseTo(counts.reduce((a, b) => a + b) / counts.length, 1);
    expect([pattern, growth > 0]).toEqual(["svc:*", bug === "leak"]);
  });
});

const cluster = { nodes: 3 };
const item = (key: string, more = {}) => ({ key, from: 1, at: "4 s", size: "8 B", ...more });

test.each([
  { preset: "cockroach-25.4" },
  { preset: "gossipsim" },
  { preset: "memberlist-lan" },
  { module: "./flood.mjs" },
])("keys expire and pile up with %j", (protocol) => {
  const workload = [item("a", { ttl: "4 s" }), item("b:{seq}", { at: "4.5 s", every: "1 s" })];
  const { readable, dissemination } = reportOf({ duration: "20 s", cluster, protocol, workload }).measurements;
  expect(readable.map(({ pattern }) => pattern)).toEqual(dissemination.byKey.map(({ pattern }) => pattern));
  expect(readable).toMatchObject([
    { keys: expect.closeTo(4 / 20, 1), atEnd: 0, growth: 0 },
    { keys: expect.closeTo((16 * 8) / 20, 0), atEnd: 16, growth: 60 },
  ]);
});

test("an expectation selects keys, nodes and a window", () => {
  const workload = [item("a", { ttl: "2 s" }), item("b")];
  const scopes = [{ from: "5 s" }, { keys: "a", from: "5 s", to: "7 s" }, { nodes: [3], from: "5 s" }, { to: "3 s" }];
  const { expected } = reportOf({
    duration: "10 s",
    cluster: { nodes: 3, overlay: "line" },
    workload,
    faults: [{ at: "3 s", partition: [[1, 2], [3]] }],
    expect: { "readable.keys": scopes.map((scope) => ({ min: 1, ...scope })) },
  }).measurements;
  expect(expected.map(({ value }) => value)).toEqual([(1.2 * 2) / 3, 1 / 3, 0, 0].map((one) => expect.closeTo(one, 3)));
});

test("listed keys that fill slowly do not grow, and housekeeping is not counted", () => {
  const metricsOf = (workload: object[]) => reportOf({ duration: "10 s", cluster: { nodes: 8 }, workload }).metrics;
  expect(metricsOf([item("k:{of}", { at: "1 s", of: "all", every: "10 s" })])["readable.growth"]).toBe(0);
  expect(metricsOf([])).toMatchObject({ "readable.keys": null, "readable.growth": null });
});

const files = { "app.mjs": 'export default (node) => node.addInfo("service:" + node.id, 1, { ephemeral: true });' };

test.for([
  // Four nodes read four entries, and the fifth only its own, although it still stores the others.
  [{ from: "40 s", to: "60 s" }, (4 * 4 + 1) / 5],
  [{ from: "90 s" }, 5],
] as const)(
  "ephemeral values are readable only while their writer is a member: %j",
  { tags: "slow" },
  ([measure, keys]) => {
    const faults = [{ at: "10 s", for: "50 s", partition: [[5], ["rest"]] }];
    const fields = { version: 2, duration: "100 s", cluster: { nodes: 5 }, protocol: { preset: "gossipsim" } };
    const { metrics } = reportOf({ ...fields, workload: [{ module: "./app.mjs" }], faults, measure }, files);
    expect(metrics["readable.keys"]).toBeCloseTo(keys, 6);
  },
);

test("all nodes read the value of a seed whose last goodbye came from a fast clock", { tags: "slow" }, () => {
  const faults = [
    { at: "25 s", for: "5 s", clock: { node: 1, offset: "1 h" } },
    { at: "72 s", stop: 1, drain: "1 s", restart: "13 s" },
  ];
  const fields = { version: 2, duration: "140 s", seeds: 4, cluster: { nodes: 3 }, measure: { from: "120 s" } };
  for (const { metrics } of reportOf({ ...fields, workload: [{ module: "./app.mjs" }], faults }, files).runs)
    expect(metrics).toMatchObject({ "readable.keys": 3, "membership.share": 1 });
});
